/** User actions: open, comment on, review, label, merge and close issues and pull requests. */
import { findOrAddUser } from "../accounts.ts";
import { addComment, deleteComment, editComment, threadOf } from "../comments.ts";
import { addLabel, openIssue, removeLabel, setIssueState, threadOfIssue } from "../issues.ts";
import { type MergeMethod, mergePull } from "../merges.ts";
import type { App, Comment, Issue, PullReview, Repository, State } from "../state.ts";

export interface IssueActions {
  openPullRequest(pull: {
    readonly base: Repository;
    readonly head?: Repository;
    readonly branch: string;
    readonly author: string;
    readonly title?: string;
    readonly body?: string;
  }): Issue;
  openIssue(
    repository: Repository,
    issue: { readonly author: string; readonly title: string; readonly body?: string },
  ): Issue;
  /** @returns the new head of the base branch. @throws Error if both branches changed the same file, or a ruleset forbids it */
  mergePullRequest(issue: Issue, person: string, method?: MergeMethod): string;
  /**
   * Reviews the current head. As on GitHub, a person without write access can approve too.
   *
   * @throws Error if the pull request's author approves it or requests changes
   */
  reviewPullRequest(
    issue: Issue,
    review: { readonly author: string; readonly state: Exclude<PullReview["state"], "DISMISSED"> },
  ): PullReview;
  dismissReview(review: PullReview): void;
  closePullRequest(issue: Issue, person: string): void;
  reopenPullRequest(issue: Issue, person: string): void;
  comment(issue: Issue, comment: { readonly author: string; readonly body: string; readonly app?: App }): Comment;
  /** Maintainers can edit any comment. Default editor: the author. */
  editComment(comment: Comment, body: string, options?: { readonly person?: string }): void;
  /** Changes `updated_at`, although it isn't an edit: https://github.com/kurone-kito/idd-skill/issues/3173 */
  hideComment(comment: Comment): void;
  deleteComment(comment: Comment, options?: { readonly person?: string }): void;
  addLabel(issue: Issue, label: string, person: string): void;
  removeLabel(issue: Issue, label: string, person: string): void;
}

export function issueActions(state: State): IssueActions {
  const user = (login: string) => findOrAddUser(state, login);
  const actor = (comment: Comment, person: string | undefined) => (person === undefined ? comment.user : user(person));
  return {
    openPullRequest({ base, head = base, branch, author, title = "Change the nodes", body = "" }) {
      const headSha = head.branches.get(branch);
      if (headSha === undefined) throw new Error(`no branch ${branch}`);
      const from = { headRepository: head, headOwner: head.owner, headRef: branch, headSha };
      const pull = { id: state.nextId(), ...from, baseRef: base.defaultBranch };
      return openIssue(state, base, {
        user: user(author),
        title,
        body,
        pull: { ...pull, draft: false, reviews: [] },
      });
    },
    openIssue: (repository, { author, title, body = "" }) =>
      openIssue(state, repository, { user: user(author), title, body }),
    mergePullRequest: (issue, person, method = "merge") =>
      mergePull(state, threadOfIssue(state, issue), method, user(person)),
    reviewPullRequest({ pull, number, user: opener }, { author, state: decision }) {
      if (pull === undefined) throw new Error(`#${number} isn't a pull request`);
      if (opener.login === author && decision !== "COMMENTED") throw new Error(`#${number} is by ${author}`);

      const submittedAt = state.now().toISOString();
      const review = { id: state.nextId(), user: user(author), state: decision, sha: pull.headSha, submittedAt };
      pull.reviews.push(review);
      return review;
    },
    dismissReview(review) {
      review.state = "DISMISSED";
    },
    closePullRequest: (issue, person) =>
      setIssueState(state, threadOfIssue(state, issue), { to: "closed", sender: user(person) }),
    reopenPullRequest: (issue, person) =>
      setIssueState(state, threadOfIssue(state, issue), { to: "open", sender: user(person) }),
    comment: (issue, { author, ...comment }) =>
      addComment(state, threadOfIssue(state, issue), { ...comment, user: user(author) }),
    editComment: (comment, body, { person } = {}) =>
      editComment(state, threadOf(state, comment), comment, body, actor(comment, person)),
    hideComment(comment) {
      comment.updatedAt = state.now().toISOString();
    },
    deleteComment: (comment, { person } = {}) =>
      deleteComment(state, threadOf(state, comment), comment, actor(comment, person)),
    addLabel: (issue, label, person) => addLabel(state, threadOfIssue(state, issue), label, user(person)),
    removeLabel: (issue, label, person) => {
      removeLabel(state, threadOfIssue(state, issue), label, user(person));
    },
  };
}
