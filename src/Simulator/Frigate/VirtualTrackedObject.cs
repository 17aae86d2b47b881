namespace Jarvis.Simulator.Frigate;

/// <summary>
/// An object that a camera tracks while it is in view. A known face is recognized a few seconds after the start.
/// </summary>
internal sealed record VirtualTrackedObject(
    string Id,
    string Camera,
    string Label,
    string? Face,
    double RecognitionDelaySeconds,
    DateTimeOffset Start,
    DateTimeOffset End,
    double Score
)
{
    public string? FaceAt(DateTimeOffset now) => now >= Start.AddSeconds(RecognitionDelaySeconds) ? Face : null;
}
