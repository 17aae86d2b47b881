using Jarvis.Server.Tests.Assistant.Memory;
using Jarvis.Server.Voice.Audio;

namespace Jarvis.Server.Tests.Voice;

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
