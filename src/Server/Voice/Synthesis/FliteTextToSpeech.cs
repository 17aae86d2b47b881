using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Voice;

/// <summary>
/// Streaming text-to-speech with the flite program. Starting the process takes longer than producing the first audio,
/// so one process is kept on standby.
/// </summary>
internal sealed class FliteTextToSpeech(string voice) : ITextToSpeech, IDisposable
{
    /// <summary>The smallest chunk worth sending.</summary>
    private const int MinChunkBytes = 1_280;
    private static readonly string AlsaConfigPath = Path.Combine(AppContext.BaseDirectory, "flite-alsa.conf");
    private FliteProcess? _standby;

    public string Name => $"flite {voice}";

    public void Prepare(double speed)
    {
        if (Volatile.Read(ref _standby)?.Speed == speed)
        {
            return;
        }

        try
        {
            Interlocked.Exchange(ref _standby, Start(speed))?.Dispose();
        }
        catch (VoiceUnavailableException)
        {
            // The error is reported when speech is requested.
        }
    }

    public async IAsyncEnumerable<PcmAudio> SynthesizeAsync(
        string text,
        double speed,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var work = ExternalWork.Begin();
        using var flite = TakeStandby(speed) ?? Start(speed);
        await using (var input = flite.Process.StandardInput.BaseStream)
        {
            await input.WriteAsync(Encoding.UTF8.GetBytes(text), cancellationToken);
        }

        var output = flite.Process.StandardOutput.BaseStream;
        var buffer = new byte[16 * 1024];
        var totalBytes = 0;
        while (
            await output.ReadAtLeastAsync(buffer, MinChunkBytes, throwOnEndOfStream: false, cancellationToken)
                is > 0
                    and var read
        )
        {
            if ((totalBytes += read) > SpeechProcess.MaxOutputBytes)
            {
                throw new InvalidDataException($"flite wrote more than {SpeechProcess.MaxOutputBytes:N0} bytes.");
            }

            yield return new(
                MemoryMarshal.Cast<byte, short>(buffer.AsSpan(0, read)).ToArray(),
                PcmAudio.MicrophoneRate
            );
        }

        if (totalBytes == 0)
        {
            throw new InvalidDataException("flite produced no audio for this text.");
        }

        await flite.Process.WaitForExitAsync(cancellationToken);
        if (flite.Process.ExitCode != 0)
        {
            throw new InvalidDataException($"flite exited with code {flite.Process.ExitCode}.");
        }
    }

    public void Dispose() => Interlocked.Exchange(ref _standby, null)?.Dispose();

    private FliteProcess? TakeStandby(double speed)
    {
        var standby = Interlocked.Exchange(ref _standby, null);
        if (standby is null || standby.Speed == speed && !standby.Process.HasExited)
        {
            return standby;
        }

        standby.Dispose();
        return null;
    }

    private FliteProcess Start(double speed) =>
        new(
            speed,
            SpeechProcess.Start(
                new(
                    "flite",
                    [
                        "-voice",
                        voice,
                        "--setf",
                        FormattableString.Invariant($"duration_stretch={1 / speed:0.###}"),
                        "-f",
                        "/dev/stdin",
                        "-o",
                        "stream",
                    ]
                )
                {
                    RedirectStandardInput = true,
                    RedirectStandardOutput = true,
                    Environment = { ["ALSA_CONFIG_PATH"] = AlsaConfigPath },
                }
            )
        );

    private sealed record FliteProcess(double Speed, Process Process) : IDisposable
    {
        public void Dispose()
        {
            if (!Process.HasExited)
            {
                Process.Kill();
            }

            Process.Dispose();
        }
    }
}
