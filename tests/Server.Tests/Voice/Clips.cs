using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Voice;

/// <summary>People to speak with: the voices of flite and espeak-ng.</summary>
internal static class Clips
{
    public static string Models { get; } =
        Path.Combine(Memory.Models.Root(), "models/node_modules/@ricky0123/vad-web/dist");

    /// <summary>As a microphone hears it, with a silence before and after.</summary>
    public static Task<short[]> SayAsync(string text, string voice = "slt", int silence = Sound.Microphone / 2) =>
        SpokenCommands.SayAsync(text, voice, silence, TestContext.Current.CancellationToken);
}
