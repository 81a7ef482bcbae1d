import type { Note } from "../../shared/errors.ts";
import type { Field } from "../fields/field.ts";
import { findField } from "../fields/find-field.ts";
import { type Feature, hasFeature } from "../releases.ts";
import type { ConfigPath, Origin } from "../tree/config-node.ts";
import type { DocumentId } from "../tree/machine-config.ts";
import { type MergeRule, mergeRule } from "./merge-rule.ts";
import { patchError, patchWarning } from "./patch-error.ts";

interface Written {
  readonly origin?: Origin;
}

export interface MergeContext {
  readonly file: string;
  readonly document: DocumentId;
  readonly talosVersion: string;
  readonly notes: Note[];
}

/** A position in the document being patched. Provides the field's merge rule, and reports problems at its path. */
export class MergePlace {
  readonly field: Field | undefined;
  private readonly context: MergeContext;
  private readonly path: ConfigPath;

  constructor(context: MergeContext, path: ConfigPath = []) {
    this.context = context;
    this.path = path;
    this.field = findField(context.document.kind, path);
  }

  /** How Talos merges this field, or undefined for the default that `MergeRule` describes. */
  get rule(): MergeRule | undefined {
    const { document, talosVersion } = this.context;
    if (document.kind === "RoutingRuleConfig" && !this.has("patch-merges-routing-rules")) return "refused";
    return this.field && mergeRule(this.field, talosVersion);
  }

  has(feature: Feature): boolean {
    return hasFeature(this.context.talosVersion, feature);
  }

  get isFreeYaml(): boolean {
    return this.field?.kind === "any";
  }

  below(step: string | number): MergePlace {
    return new MergePlace(this.context, [...this.path, step]);
  }

  /** Builds an error at this path, for the caller to throw. */
  fail(node: Written | undefined, reason: string, hint?: string) {
    return patchError({ ...this.context, path: this.path, origin: node?.origin }, reason, hint);
  }

  warn(code: string, node: Written | undefined, reason: string, hint: string): void {
    const place = { ...this.context, path: this.path, origin: node?.origin };
    this.context.notes.push(patchWarning(code, place, reason, hint));
  }
}
