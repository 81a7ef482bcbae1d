// The parts of gifenc that the pictures need; the package ships no types of its own.
declare module "gifenc" {
  type Palette = readonly (readonly number[])[];

  interface FrameOptions {
    readonly palette: Palette;
    readonly delay: number;
    readonly transparent: boolean;
    readonly transparentIndex: number;
    readonly dispose: number;
  }

  const gifenc: {
    quantize(rgba: Uint8Array, maxColors: number): Palette;
    applyPalette(rgba: Uint8Array, palette: Palette): Uint8Array;
    GIFEncoder(): {
      writeFrame(indexes: Uint8Array, width: number, height: number, options: FrameOptions): void;
      finish(): void;
      bytes(): Uint8Array;
    };
  };
  // biome-ignore lint/style/noDefaultExport: a CommonJS module is imported as a default export
  export default gifenc;
}
