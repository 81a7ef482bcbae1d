import { presentReaction } from "../present-issue.ts";
import { type Answer, type Call, invalid, Refusal, type Route, repositoryOf, textOf } from "../route.ts";

const path = "/repos/:owner/:repo/issues/comments/:comment/reactions";
const read = ["issues=read", "pull_requests=read"];
const write = ["issues=write", "pull_requests=write"];

export const reactionRoutes: readonly Route[] = [
  { method: "GET", path, needs: read, handle: listReactions },
  { method: "POST", path, needs: write, handle: react },
];

const contents = ["+1", "-1", "laugh", "confused", "heart", "hooray", "rocket", "eyes"];

function findComment(call: Call) {
  const repository = repositoryOf(call);
  const id = Number(call.parameters["comment"]);
  const comment = [...repository.issues.values()].flatMap(({ comments }) => comments).find((one) => one.id === id);
  if (comment === undefined) throw new Refusal(404, "Not Found");
  return { comment, place: { apiUrl: call.apiUrl, repository } };
}

function listReactions(call: Call): Answer {
  const { comment, place } = findComment(call);
  return { list: comment.reactions.map((reaction) => presentReaction(place, reaction)) };
}

function react(call: Call): Answer {
  const { comment, place } = findComment(call);
  const content = textOf(call, "content") ?? "";
  if (!contents.includes(content)) throw invalid("Reaction", "content", "invalid");
  const earlier = comment.reactions.find((one) => one.user.id === call.token.actor.id && one.content === content);
  if (earlier) return { status: 200, body: presentReaction(place, earlier) };
  const createdAt = call.state.now().toISOString();
  const reaction = { id: call.state.nextId(), user: call.token.actor, content, createdAt };
  comment.reactions.push(reaction);
  return { status: 201, body: presentReaction(place, reaction) };
}
