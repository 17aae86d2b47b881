using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Server.Voice;

/// <summary>Creates test speech with the voices of flite and espeak-ng.</summary>
internal static class SpeechClips
{
    public static string ModelFolder => TestEncoderModel.Folder;

    /// <summary>Returns microphone audio of the text, with silence before and after.</summary>
    public static Task<short[]> SynthesizeAsync(
        string text,
        string voice = "slt",
        int silence = PcmAudio.MicrophoneRate / 2
    ) => SpokenCommands.SynthesizeAsync(text, voice, silence, TestContext.Current.CancellationToken);
}
