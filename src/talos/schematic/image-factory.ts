export interface ImageFactory {
  /** Uploads a schematic's YAML and returns its ID. The call is idempotent. */
  submit(schematic: string, options: { readonly signal: AbortSignal }): Promise<string>;
  /**
   * Returns the YAML of a schematic, after checking that the id is its hash.
   * @throws UserError `factory_failed`
   */
  readSchematic(id: string, options: { readonly signal: AbortSignal }): Promise<string>;
  /** Checks whether the factory serves an installer image, with a HEAD request for its manifest. */
  hasImage(reference: string, options: { readonly signal: AbortSignal }): Promise<boolean>;
  /** Lists the architectures that an image is built for. Empty if its registry doesn't say. */
  architecturesOf(reference: string, options: { readonly signal: AbortSignal }): Promise<readonly string[]>;
}
