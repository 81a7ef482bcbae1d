export interface ImageFactory {
  /** Returns the schematic's id. Safe to repeat. */
  submit(schematic: string, options: { readonly signal: AbortSignal }): Promise<string>;
  /**
   * Returns the YAML of a schematic, after checking that the id is its hash.
   * @throws UserError `factory_failed`
   */
  readSchematic(id: string, options: { readonly signal: AbortSignal }): Promise<string>;
  /** Whether the factory can deliver this installer image (HEAD of its manifest). */
  hasImage(reference: string, options: { readonly signal: AbortSignal }): Promise<boolean>;
  /** Lists the architectures that an image is built for. Empty if its registry doesn't say. */
  architecturesOf(reference: string, options: { readonly signal: AbortSignal }): Promise<readonly string[]>;
}
