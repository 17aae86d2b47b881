namespace Jarvis.Simulator.Frigate;

/// <summary>A color in the YCbCr space that JPEG uses.</summary>
internal readonly record struct YCbCrColor(byte Luma, byte Cb, byte Cr)
{
    /// <summary>Converts red, green and blue (0 to 255) at a light level from 0 to 1.</summary>
    public static YCbCrColor FromRgb(double red, double green, double blue, double light = 1)
    {
        // Cameras use infrared at night, so the image is almost monochrome.
        var gray = (0.299 * red) + (0.587 * green) + (0.114 * blue);
        var saturation = Math.Clamp((light - 0.42) * 2.5, 0, 1);
        (red, green, blue) = (Mix(red), Mix(green), Mix(blue));
        return new(
            ClampToByte((0.299 * red) + (0.587 * green) + (0.114 * blue)),
            ClampToByte(128 - (0.168736 * red) - (0.331264 * green) + (0.5 * blue)),
            ClampToByte(128 + (0.5 * red) - (0.418688 * green) - (0.081312 * blue))
        );

        double Mix(double channel) => light * (gray + ((channel - gray) * saturation));
        static byte ClampToByte(double value) => (byte)Math.Clamp(Math.Round(value), 0, 255);
    }

    public YCbCrColor Lerp(YCbCrColor other, double fraction) =>
        new(
            (byte)(Luma + ((other.Luma - Luma) * fraction)),
            (byte)(Cb + ((other.Cb - Cb) * fraction)),
            (byte)(Cr + ((other.Cr - Cr) * fraction))
        );
}
