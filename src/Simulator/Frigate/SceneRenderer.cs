using System.Globalization;

namespace Jarvis.Simulator.Frigate;

/// <summary>
/// Renders the simulated camera images: the location, lit for the time of day, and the objects in view.
/// </summary>
internal static class SceneRenderer
{
    private const double AspectRatio = 16.0 / 9;

    /// <summary>Renders a camera's image at the given time.</summary>
    public static byte[] RenderJpeg(
        string camera,
        DateTimeOffset at,
        IEnumerable<VirtualTrackedObject> visibleObjects,
        int height
    ) => Render(camera, at, visibleObjects, (int)Math.Round(height * AspectRatio), height).ToJpeg();

    /// <summary>Renders the part of the image that contains the object.</summary>
    public static byte[] RenderThumbnail(VirtualTrackedObject trackedObject, int size)
    {
        var (x, ground, objectHeight) = GetPosition(trackedObject, trackedObject.BestFrameAt);
        // Animals and cars are wider than they are tall, so they need a larger crop.
        var frameHeight = Math.Min(0.9, objectHeight * (trackedObject.Label is "person" ? 1.5 : 2.4));
        var frameWidth = frameHeight / AspectRatio;
        var canvas = new Canvas(
            size,
            size,
            new(
                Math.Clamp(x - (frameWidth / 2), 0, 1 - frameWidth),
                Math.Clamp(ground - (frameHeight * 0.85), 0, 1 - frameHeight),
                frameWidth,
                frameHeight
            )
        );
        Paint(canvas, trackedObject.Camera, trackedObject.BestFrameAt, [trackedObject]);
        return canvas.ToJpeg();
    }

    /// <summary>Renders an MP4 clip of the time that the object was in view.</summary>
    public static byte[] RenderClip(VirtualTrackedObject trackedObject)
    {
        const int frameWidth = 512;
        const int frameHeight = 288;
        const int frameRate = 5;
        var encoder = new H264Encoder(frameWidth, frameHeight);
        var frames = new List<byte[]>();
        for (var at = trackedObject.Start; at < trackedObject.End; at += TimeSpan.FromSeconds(1.0 / frameRate))
        {
            frames.Add(
                encoder.Encode(
                    RenderPlanes(trackedObject.Camera, at, [trackedObject], frameWidth, frameHeight),
                    isKeyframe: frames.Count == 0
                )
            );
        }

        return Mp4Writer.CreateFile(encoder, frames, frameRate);
    }

    /// <summary>Renders a video frame as Y, Cb and Cr planes, each with one byte per pixel.</summary>
    public static IReadOnlyList<byte[]> RenderPlanes(
        string camera,
        DateTimeOffset at,
        IEnumerable<VirtualTrackedObject> visibleObjects,
        int width,
        int height
    ) => Render(camera, at, visibleObjects, width, height).Planes;

    /// <summary>Returns the object's horizontal center, ground line and height.</summary>
    public static (double X, double Ground, double Tall) GetPosition(
        VirtualTrackedObject trackedObject,
        DateTimeOffset at
    )
    {
        var progress = Math.Clamp((at - trackedObject.Start) / (trackedObject.End - trackedObject.Start), 0, 1);
        // Objects enter, stay for a while, and leave.
        var approach = Math.Clamp(Math.Min(progress, 1 - progress) * 3, 0, 1);
        approach = approach * approach * (3 - (2 * approach));
        var startX = trackedObject.AppearanceSeed % 2 == 0 ? -0.06 : 1.06;
        var (x, ground, objectHeight) = trackedObject.Camera switch
        {
            "front_door" => (0.56, 0.86, 0.52),
            "driveway" => (0.42, 0.82, 0.34),
            "garage" => (0.5, 0.88, 0.44),
            _ => (0.6, 0.78, 0.26),
        };
        var size = trackedObject.Label switch
        {
            "cat" => 0.24,
            "dog" => 0.4,
            "car" => 0.9,
            _ => 1,
        };
        return (startX + ((x - startX) * approach), ground, objectHeight * size);
    }

    private static Canvas Render(
        string camera,
        DateTimeOffset at,
        IEnumerable<VirtualTrackedObject> visibleObjects,
        int width,
        int height
    )
    {
        var canvas = new Canvas(width, height, Viewport.Full);
        Paint(canvas, camera, at, visibleObjects);
        canvas.DrawDigits(
            at.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture),
            YCbCrColor.FromRgb(255, 255, 255)
        );
        return canvas;
    }

    private static void Paint(
        Canvas canvas,
        string camera,
        DateTimeOffset at,
        IEnumerable<VirtualTrackedObject> visibleObjects
    )
    {
        var hour = at.TimeOfDay.TotalHours;
        // Never completely dark, because cameras use infrared.
        var light = Math.Clamp(0.46 + (0.9 * Math.Sin((hour - 6.2) / 12 * Math.PI)), 0.42, 1);
        YCbCrColor Color(double red, double green, double blue) => YCbCrColor.FromRgb(red, green, blue, light);
        canvas.FillGradient(0, 0.5, Color(96, 148, 205), Color(196, 216, 232));
        switch (camera)
        {
            case "front_door":
                canvas.FillGradient(0.5, 1, Color(146, 142, 134), Color(104, 101, 96));
                canvas.FillRectangle(0.3, 0, 0.7, 0.74, Color(198, 176, 146));
                canvas.FillRectangle(0.3, 0.7, 0.7, 0.05, Color(126, 112, 96));
                canvas.FillRectangle(0.5, 0.2, 0.16, 0.55, Color(92, 40, 34));
                canvas.FillRectangle(0.515, 0.24, 0.13, 0.16, Color(150, 186, 200));
                canvas.FillEllipse(0.643, 0.5, 0.006, 0.011, Color(232, 200, 96));
                canvas.FillRectangle(0.76, 0.22, 0.16, 0.24, Color(236, 232, 222));
                canvas.FillRectangle(
                    0.772,
                    0.24,
                    0.136,
                    0.2,
                    light < 0.55 ? YCbCrColor.FromRgb(250, 220, 140) : Color(112, 150, 172)
                );
                canvas.FillTrapezoid(0.75, 1, (0.48, 0.68), (0.34, 0.86), Color(172, 166, 156));
                canvas.FillEllipse(0.14, 0.72, 0.13, 0.2, Color(62, 104, 54));
                canvas.FillEllipse(0.27, 0.78, 0.07, 0.12, Color(74, 120, 60));
                break;
            case "driveway":
                canvas.FillGradient(0.44, 1, Color(104, 138, 78), Color(76, 108, 58));
                canvas.FillTrapezoid(0.44, 1, (0.44, 0.58), (0.08, 0.92), Color(128, 126, 124));
                canvas.FillRectangle(0, 0.3, 0.26, 0.2, Color(176, 152, 130));
                canvas.FillTrapezoid(0.2, 0.3, (0.04, 0.2), (-0.02, 0.29), Color(120, 62, 48));
                canvas.FillEllipse(0.84, 0.36, 0.12, 0.2, Color(56, 96, 50));
                canvas.FillRectangle(0.83, 0.5, 0.02, 0.12, Color(88, 66, 46));
                break;
            case "garage":
                canvas.FillGradient(0, 0.62, Color(150, 148, 144), Color(126, 124, 120));
                canvas.FillGradient(0.62, 1, Color(110, 108, 104), Color(82, 80, 78));
                canvas.FillRectangle(0.2, 0.1, 0.6, 0.52, Color(206, 204, 198));
                for (var i = 1; i < 5; i++)
                {
                    canvas.FillRectangle(0.2, 0.1 + (i * 0.104), 0.6, 0.008, Color(150, 148, 144));
                }
                canvas.FillRectangle(0.04, 0.34, 0.1, 0.28, Color(112, 76, 44));
                break;
            default:
                canvas.FillGradient(0.42, 1, Color(112, 156, 76), Color(72, 112, 50));
                canvas.FillRectangle(0, 0.34, 1, 0.1, Color(146, 112, 78));
                canvas.FillEllipse(0.2, 0.3, 0.12, 0.19, Color(58, 104, 52));
                canvas.FillRectangle(0.19, 0.44, 0.02, 0.12, Color(92, 70, 50));
                canvas.FillEllipse(0.82, 0.74, 0.11, 0.06, Color(120, 170, 190));
                break;
        }

        foreach (var trackedObject in visibleObjects)
        {
            Paint(canvas, trackedObject, at, light);
        }
    }

    private static void Paint(Canvas canvas, VirtualTrackedObject trackedObject, DateTimeOffset at, double light)
    {
        YCbCrColor Color(double red, double green, double blue) =>
            YCbCrColor.FromRgb(red, green, blue, Math.Max(light, 0.58));
        var (x, ground, objectHeight) = GetPosition(trackedObject, at);
        var objectWidth = objectHeight / AspectRatio;
        canvas.FillEllipse(
            x,
            ground,
            objectWidth * (trackedObject.Label is "car" ? 0.9 : 0.3),
            objectHeight * 0.03,
            Color(60, 58, 56)
        );
        var hue = trackedObject.AppearanceSeed % 5;
        var isAnimal = trackedObject.Label is "cat" or "dog";
        var bodyColor = hue switch
        {
            _ when isAnimal && hue % 2 == 0 => Color(150, 104, 62),
            _ when isAnimal => Color(92, 88, 84),
            0 => Color(38, 92, 150),
            1 => Color(170, 52, 46),
            2 => Color(232, 180, 52),
            3 => Color(70, 118, 74),
            _ => Color(96, 74, 124),
        };
        switch (trackedObject.Label)
        {
            case "car":
                canvas.FillTrapezoid(
                    ground - (objectHeight * 0.55),
                    ground - (objectHeight * 0.3),
                    (x - (objectWidth * 0.4), x + (objectWidth * 0.4)),
                    (x - (objectWidth * 0.6), x + (objectWidth * 0.6)),
                    Color(120, 156, 176)
                );
                canvas.FillRectangle(
                    x - (objectWidth * 0.85),
                    ground - (objectHeight * 0.32),
                    objectWidth * 1.7,
                    objectHeight * 0.24,
                    bodyColor
                );
                canvas.FillEllipse(
                    x - (objectWidth * 0.5),
                    ground - (objectHeight * 0.07),
                    objectWidth * 0.14,
                    objectHeight * 0.09,
                    Color(34, 34, 36)
                );
                canvas.FillEllipse(
                    x + (objectWidth * 0.5),
                    ground - (objectHeight * 0.07),
                    objectWidth * 0.14,
                    objectHeight * 0.09,
                    Color(34, 34, 36)
                );
                break;
            case "cat" or "dog":
                foreach (var leg in (double[])[-0.42, -0.26, 0.2, 0.36])
                {
                    canvas.FillRectangle(
                        x + (objectWidth * leg),
                        ground - (objectHeight * 0.42),
                        objectWidth * 0.1,
                        objectHeight * 0.42,
                        bodyColor
                    );
                }
                canvas.FillEllipse(x, ground - (objectHeight * 0.5), objectWidth * 0.5, objectHeight * 0.17, bodyColor);
                // A cat has a raised tail and pointed ears. A dog has a muzzle and hanging ears.
                var isCat = trackedObject.Label is "cat";
                canvas.FillTrapezoid(
                    ground - (objectHeight * (isCat ? 1.05 : 0.85)),
                    ground - (objectHeight * 0.5),
                    (x - (objectWidth * 0.62), x - (objectWidth * 0.56)),
                    (x - (objectWidth * 0.48), x - (objectWidth * 0.38)),
                    bodyColor
                );
                canvas.FillEllipse(
                    x + (objectWidth * 0.55),
                    ground - (objectHeight * 0.8),
                    objectWidth * 0.19,
                    objectHeight * 0.17,
                    bodyColor
                );
                if (isCat)
                {
                    canvas.FillTrapezoid(
                        ground - (objectHeight * 1.08),
                        ground - (objectHeight * 0.88),
                        (x + (objectWidth * 0.42), x + (objectWidth * 0.43)),
                        (x + (objectWidth * 0.38), x + (objectWidth * 0.52)),
                        bodyColor
                    );
                    canvas.FillTrapezoid(
                        ground - (objectHeight * 1.08),
                        ground - (objectHeight * 0.88),
                        (x + (objectWidth * 0.67), x + (objectWidth * 0.68)),
                        (x + (objectWidth * 0.58), x + (objectWidth * 0.72)),
                        bodyColor
                    );
                }
                else
                {
                    canvas.FillEllipse(
                        x + (objectWidth * 0.74),
                        ground - (objectHeight * 0.75),
                        objectWidth * 0.14,
                        objectHeight * 0.08,
                        bodyColor
                    );
                    canvas.FillEllipse(
                        x + (objectWidth * 0.46),
                        ground - (objectHeight * 0.76),
                        objectWidth * 0.06,
                        objectHeight * 0.15,
                        Color(66, 50, 38)
                    );
                }
                canvas.FillEllipse(
                    x + (objectWidth * 0.6),
                    ground - (objectHeight * 0.83),
                    objectWidth * 0.025,
                    objectHeight * 0.025,
                    Color(24, 24, 26)
                );
                break;
            default:
                var step = Math.Sin((at - trackedObject.Start).TotalSeconds * 5) * objectWidth * 0.05;
                canvas.FillRectangle(
                    x - (objectWidth * 0.13) + step,
                    ground - (objectHeight * 0.46),
                    objectWidth * 0.11,
                    objectHeight * 0.46,
                    Color(44, 48, 62)
                );
                canvas.FillRectangle(
                    x + (objectWidth * 0.02) - step,
                    ground - (objectHeight * 0.46),
                    objectWidth * 0.11,
                    objectHeight * 0.46,
                    Color(52, 56, 72)
                );
                canvas.FillTrapezoid(
                    ground - (objectHeight * 0.84),
                    ground - (objectHeight * 0.42),
                    (x - (objectWidth * 0.17), x + (objectWidth * 0.17)),
                    (x - (objectWidth * 0.2), x + (objectWidth * 0.2)),
                    bodyColor
                );
                canvas.FillEllipse(
                    x,
                    ground - (objectHeight * 0.92),
                    objectWidth * 0.09,
                    objectHeight * 0.08,
                    Color(226, 184, 152)
                );
                canvas.FillEllipse(
                    x,
                    ground - (objectHeight * 0.97),
                    objectWidth * 0.095,
                    objectHeight * 0.045,
                    trackedObject.AppearanceSeed % 3 == 0 ? Color(70, 46, 30) : Color(40, 34, 34)
                );
                if (trackedObject.Face is null)
                {
                    canvas.FillRectangle(
                        x + (objectWidth * 0.1),
                        ground - (objectHeight * 0.66),
                        objectWidth * 0.24,
                        objectHeight * 0.17,
                        Color(186, 142, 92)
                    );
                }
                break;
        }
    }
}
