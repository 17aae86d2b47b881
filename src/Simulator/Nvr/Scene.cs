using System.Globalization;

namespace Jarvis.Simulator.Nvr;

/// <summary>What the cameras of the simulated house see: the place in the light of its hour, and who is there.</summary>
internal static class Scene
{
    private const double Ratio = 16.0 / 9;

    /// <summary>A picture of a camera at a moment.</summary>
    public static byte[] Draw(string camera, DateTimeOffset at, IEnumerable<Visit> present, int height) =>
        Drawn(camera, at, present, (int)Math.Round(height * Ratio), height).Jpeg();

    /// <summary>The part of the picture in which somebody is.</summary>
    public static byte[] Thumbnail(Visit visit, int size)
    {
        var (x, ground, tall) = Place(visit, visit.Best);
        // What goes on four legs or wheels is longer than it is high.
        var high = Math.Min(0.9, tall * (visit.Label is "person" ? 1.5 : 2.4));
        var wide = high / Ratio;
        var canvas = new Canvas(
            size,
            size,
            new(Math.Clamp(x - (wide / 2), 0, 1 - wide), Math.Clamp(ground - (high * 0.85), 0, 1 - high), wide, high)
        );
        Paint(canvas, visit.Camera, visit.Best, [visit]);
        return canvas.Jpeg();
    }

    /// <summary>What a camera saw from when somebody came until they had gone, as an MP4.</summary>
    public static byte[] Film(Visit visit)
    {
        const int wide = 512;
        const int high = 288;
        const int perSecond = 5;
        var (encoder, pictures) = (new H264Encoder(wide, high), new List<byte[]>());
        for (var at = visit.Start; at < visit.End; at += TimeSpan.FromSeconds(1.0 / perSecond))
        {
            pictures.Add(
                encoder.Encode(Planes(visit.Camera, at, [visit], wide, high), isKeyframe: pictures.Count == 0)
            );
        }

        return Mp4.Whole(encoder, pictures, perSecond);
    }

    /// <summary>The same picture for a video: brightness and both colours, each of a byte for each dot.</summary>
    public static IReadOnlyList<byte[]> Planes(
        string camera,
        DateTimeOffset at,
        IEnumerable<Visit> present,
        int width,
        int height
    ) => Drawn(camera, at, present, width, height).Planes;

    /// <summary>Where somebody stands: the middle, the ground below the feet, and how tall they look.</summary>
    public static (double X, double Ground, double Tall) Place(Visit visit, DateTimeOffset at)
    {
        var share = Math.Clamp((at - visit.Start) / (visit.End - visit.Start), 0, 1);
        // They come, stay a while, and go again.
        var there = Math.Clamp(Math.Min(share, 1 - share) * 3, 0, 1);
        there = there * there * (3 - (2 * there));
        var from = visit.Looks % 2 == 0 ? -0.06 : 1.06;
        var (x, ground, tall) = visit.Camera switch
        {
            "front_door" => (0.56, 0.86, 0.52),
            "driveway" => (0.42, 0.82, 0.34),
            "garage" => (0.5, 0.88, 0.44),
            _ => (0.6, 0.78, 0.26),
        };
        var size = visit.Label switch
        {
            "cat" => 0.24,
            "dog" => 0.4,
            "car" => 0.9,
            _ => 1,
        };
        return (from + ((x - from) * there), ground, tall * size);
    }

    private static Canvas Drawn(string camera, DateTimeOffset at, IEnumerable<Visit> present, int width, int height)
    {
        var canvas = new Canvas(width, height, Cutout.Whole);
        Paint(canvas, camera, at, present);
        canvas.Digits(at.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture), Ink.Of(255, 255, 255));
        return canvas;
    }

    private static void Paint(Canvas canvas, string camera, DateTimeOffset at, IEnumerable<Visit> present)
    {
        var hour = at.TimeOfDay.TotalHours;
        // Never quite dark: cameras see by infrared.
        var light = Math.Clamp(0.46 + (0.9 * Math.Sin((hour - 6.2) / 12 * Math.PI)), 0.42, 1);
        Ink Of(double red, double green, double blue) => Ink.Of(red, green, blue, light);
        canvas.Fade(0, 0.5, Of(96, 148, 205), Of(196, 216, 232));
        switch (camera)
        {
            case "front_door":
                canvas.Fade(0.5, 1, Of(146, 142, 134), Of(104, 101, 96));
                canvas.Box(0.3, 0, 0.7, 0.74, Of(198, 176, 146));
                canvas.Box(0.3, 0.7, 0.7, 0.05, Of(126, 112, 96));
                canvas.Box(0.5, 0.2, 0.16, 0.55, Of(92, 40, 34));
                canvas.Box(0.515, 0.24, 0.13, 0.16, Of(150, 186, 200));
                canvas.Oval(0.643, 0.5, 0.006, 0.011, Of(232, 200, 96));
                canvas.Box(0.76, 0.22, 0.16, 0.24, Of(236, 232, 222));
                canvas.Box(0.772, 0.24, 0.136, 0.2, light < 0.55 ? Ink.Of(250, 220, 140) : Of(112, 150, 172));
                canvas.Slope(0.75, 1, (0.48, 0.68), (0.34, 0.86), Of(172, 166, 156));
                canvas.Oval(0.14, 0.72, 0.13, 0.2, Of(62, 104, 54));
                canvas.Oval(0.27, 0.78, 0.07, 0.12, Of(74, 120, 60));
                break;
            case "driveway":
                canvas.Fade(0.44, 1, Of(104, 138, 78), Of(76, 108, 58));
                canvas.Slope(0.44, 1, (0.44, 0.58), (0.08, 0.92), Of(128, 126, 124));
                canvas.Box(0, 0.3, 0.26, 0.2, Of(176, 152, 130));
                canvas.Slope(0.2, 0.3, (0.04, 0.2), (-0.02, 0.29), Of(120, 62, 48));
                canvas.Oval(0.84, 0.36, 0.12, 0.2, Of(56, 96, 50));
                canvas.Box(0.83, 0.5, 0.02, 0.12, Of(88, 66, 46));
                break;
            case "garage":
                canvas.Fade(0, 0.62, Of(150, 148, 144), Of(126, 124, 120));
                canvas.Fade(0.62, 1, Of(110, 108, 104), Of(82, 80, 78));
                canvas.Box(0.2, 0.1, 0.6, 0.52, Of(206, 204, 198));
                for (var i = 1; i < 5; i++)
                {
                    canvas.Box(0.2, 0.1 + (i * 0.104), 0.6, 0.008, Of(150, 148, 144));
                }
                canvas.Box(0.04, 0.34, 0.1, 0.28, Of(112, 76, 44));
                break;
            default:
                canvas.Fade(0.42, 1, Of(112, 156, 76), Of(72, 112, 50));
                canvas.Box(0, 0.34, 1, 0.1, Of(146, 112, 78));
                canvas.Oval(0.2, 0.3, 0.12, 0.19, Of(58, 104, 52));
                canvas.Box(0.19, 0.44, 0.02, 0.12, Of(92, 70, 50));
                canvas.Oval(0.82, 0.74, 0.11, 0.06, Of(120, 170, 190));
                break;
        }

        foreach (var visit in present)
        {
            Paint(canvas, visit, at, light);
        }
    }

    private static void Paint(Canvas canvas, Visit visit, DateTimeOffset at, double light)
    {
        Ink Of(double red, double green, double blue) => Ink.Of(red, green, blue, Math.Max(light, 0.58));
        var (x, ground, tall) = Place(visit, at);
        var wide = tall / Ratio;
        canvas.Oval(x, ground, wide * (visit.Label is "car" ? 0.9 : 0.3), tall * 0.03, Of(60, 58, 56));
        var hue = visit.Looks % 5;
        var coat = visit.Label is "cat" or "dog"
            ? hue % 2 == 0
                ? Of(150, 104, 62)
                : Of(92, 88, 84)
            : hue switch
            {
                0 => Of(38, 92, 150),
                1 => Of(170, 52, 46),
                2 => Of(232, 180, 52),
                3 => Of(70, 118, 74),
                _ => Of(96, 74, 124),
            };
        switch (visit.Label)
        {
            case "car":
                canvas.Slope(
                    ground - (tall * 0.55),
                    ground - (tall * 0.3),
                    (x - (wide * 0.4), x + (wide * 0.4)),
                    (x - (wide * 0.6), x + (wide * 0.6)),
                    Of(120, 156, 176)
                );
                canvas.Box(x - (wide * 0.85), ground - (tall * 0.32), wide * 1.7, tall * 0.24, coat);
                canvas.Oval(x - (wide * 0.5), ground - (tall * 0.07), wide * 0.14, tall * 0.09, Of(34, 34, 36));
                canvas.Oval(x + (wide * 0.5), ground - (tall * 0.07), wide * 0.14, tall * 0.09, Of(34, 34, 36));
                break;
            case "cat" or "dog":
                foreach (var leg in (double[])[-0.42, -0.26, 0.2, 0.36])
                {
                    canvas.Box(x + (wide * leg), ground - (tall * 0.42), wide * 0.1, tall * 0.42, coat);
                }
                canvas.Oval(x, ground - (tall * 0.5), wide * 0.5, tall * 0.17, coat);
                // A cat carries its tail high, and its ears are pointed; a dog has a muzzle, and they hang.
                var cat = visit.Label is "cat";
                canvas.Slope(
                    ground - (tall * (cat ? 1.05 : 0.85)),
                    ground - (tall * 0.5),
                    (x - (wide * 0.62), x - (wide * 0.56)),
                    (x - (wide * 0.48), x - (wide * 0.38)),
                    coat
                );
                canvas.Oval(x + (wide * 0.55), ground - (tall * 0.8), wide * 0.19, tall * 0.17, coat);
                if (cat)
                {
                    canvas.Slope(
                        ground - (tall * 1.08),
                        ground - (tall * 0.88),
                        (x + (wide * 0.42), x + (wide * 0.43)),
                        (x + (wide * 0.38), x + (wide * 0.52)),
                        coat
                    );
                    canvas.Slope(
                        ground - (tall * 1.08),
                        ground - (tall * 0.88),
                        (x + (wide * 0.67), x + (wide * 0.68)),
                        (x + (wide * 0.58), x + (wide * 0.72)),
                        coat
                    );
                }
                else
                {
                    canvas.Oval(x + (wide * 0.74), ground - (tall * 0.75), wide * 0.14, tall * 0.08, coat);
                    canvas.Oval(x + (wide * 0.46), ground - (tall * 0.76), wide * 0.06, tall * 0.15, Of(66, 50, 38));
                }
                canvas.Oval(x + (wide * 0.6), ground - (tall * 0.83), wide * 0.025, tall * 0.025, Of(24, 24, 26));
                break;
            default:
                var step = Math.Sin((at - visit.Start).TotalSeconds * 5) * wide * 0.05;
                canvas.Box(x - (wide * 0.13) + step, ground - (tall * 0.46), wide * 0.11, tall * 0.46, Of(44, 48, 62));
                canvas.Box(x + (wide * 0.02) - step, ground - (tall * 0.46), wide * 0.11, tall * 0.46, Of(52, 56, 72));
                canvas.Slope(
                    ground - (tall * 0.84),
                    ground - (tall * 0.42),
                    (x - (wide * 0.17), x + (wide * 0.17)),
                    (x - (wide * 0.2), x + (wide * 0.2)),
                    coat
                );
                canvas.Oval(x, ground - (tall * 0.92), wide * 0.09, tall * 0.08, Of(226, 184, 152));
                canvas.Oval(
                    x,
                    ground - (tall * 0.97),
                    wide * 0.095,
                    tall * 0.045,
                    visit.Looks % 3 == 0 ? Of(70, 46, 30) : Of(40, 34, 34)
                );
                if (visit.Face is null)
                {
                    canvas.Box(x + (wide * 0.1), ground - (tall * 0.66), wide * 0.24, tall * 0.17, Of(186, 142, 92));
                }
                break;
        }
    }
}
