using Jarvis.Server.Tests.Integrations.Notifications;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.RealPrograms;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class WhisperCppTests
{
    /// <summary>The model has no weights, so this checks the path, the form, the WAV file and the response, not recognition.</summary>
    [Fact]
    public async Task The_server_accepts_a_transcription_request()
    {
        var program = ExternalProgram.FindOrSkip("whisper.cpp", "whisper-server");
        using var folder = new TestFolder();
        WriteEmptyModel(folder.File("model.bin"));
        var port = Loopback.FreePort();
        string[] arguments = ["--host", "127.0.0.1", "--port", $"{port}", "-t", "1", "-m", folder.File("model.bin")];
        await using var server = await ExternalProgram.StartServerAsync(program, port, arguments);
        var transcriber = new RemoteTranscriber(
            TestHttpClients.Factory,
            new() { TranscriptionUrl = new($"http://127.0.0.1:{port}") }
        );
        var speech = new PcmAudio(
            [.. Enumerable.Range(0, 32_000).Select(i => (short)(i % 100 * 50))],
            PcmAudio.MicrophoneRate
        );

        var transcript = await transcriber.TranscribeAsync(speech, TestContext.Current.CancellationToken);

        // A missing or unreadable file gives an error instead of a text, which the transcriber rejects.
        Assert.Equal(("", "Whisper"), (transcript.Text, transcript.Engine));
    }

    /// <summary>whisper.cpp loads a model file without tensors as a test model, which transcribes everything as empty.</summary>
    private static void WriteEmptyModel(string path)
    {
        const int Magic = 0x67676d6c;
        const int VocabularySize = 51_864;
        const int MelBands = 80;
        const int FftBins = 201;
        const int Float16 = 1;
        // Context length, width, attention heads and layers.
        int[] encoder = [1_500, 64, 1, 1];
        int[] decoder = [448, 64, 1, 1];
        using var writer = new BinaryWriter(File.Create(path));
        foreach (
            var value in (int[])[Magic, VocabularySize, .. encoder, .. decoder, MelBands, Float16, MelBands, FftBins]
        )
        {
            writer.Write(value);
        }

        writer.Write(new byte[MelBands * FftBins * sizeof(float)]);
        // One token of one byte: the decoder looks up the space. The loader invents the others.
        writer.Write(1);
        writer.Write(1);
        writer.Write((byte)' ');
    }
}
