import type { Document } from "yaml";

/** Formats an edited workflow in the style of the templates, with the line endings of `original`. */
export function formatWorkflow(document: Document, original: string): string {
  const text = document.toString({ lineWidth: 0, flowCollectionPadding: false });
  return original.includes("\r\n") ? text.replace(/\r?\n/g, "\r\n") : text;
}
