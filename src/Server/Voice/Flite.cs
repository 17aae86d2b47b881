using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;

namespace Jarvis.Server.Voice;

/// <summary>Speaks by flite, a small program of Debian's, whose sound is heard while it is made. It takes longer to start than to begin a
/// sentence, so one that is started waits for what is to be said next.</summary>
internal sealed class Flite(string voice) : ITextToSpeech, IDisposable
{
    /// <summary>Bytes worth being sent on.</summary>
    private const int Least = 1_280;
    private static readonly string Alsa = Path.Combine(AppContext.BaseDirectory, "flite-alsa.conf");
    private Started? _waiting;

    public string Name => $"flite {voice}";

    public void Prepare(double speed)
    {
        if (Volatile.Read(ref _waiting)?.Speed == speed)
        {
            return;
        }

        try
        {
            Interlocked.Exchange(ref _waiting, Start(speed))?.Dispose();
        }
        catch (MissingException)
        {
            // It is told when something is to be said.
        }
    }

    public async IAsyncEnumerable<Sound> SayAsync(
        string text,
        double speed,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var started = Waiting(speed) ?? Start(speed);
        await using (var said = started.Program.StandardInput.BaseStream)
        {
            await said.WriteAsync(Encoding.UTF8.GetBytes(text), cancellationToken);
        }

        var (sound, buffer, all) = (started.Program.StandardOutput.BaseStream, new byte[16 * 1024], 0);
        while (
            await sound.ReadAtLeastAsync(buffer, Least, throwOnEndOfStream: false, cancellationToken)
                is > 0
                    and var read
        )
        {
            if ((all += read) > Programs.LargestAnswer)
            {
                throw new InvalidDataException($"flite wrote more than {Programs.LargestAnswer:N0} bytes.");
            }

            yield return new(MemoryMarshal.Cast<byte, short>(buffer.AsSpan(0, read)).ToArray(), Sound.Microphone);
        }

        if (all == 0)
        {
            throw new InvalidDataException("flite cannot say this.");
        }

        await started.Program.WaitForExitAsync(cancellationToken);
        if (started.Program.ExitCode != 0)
        {
            throw new InvalidDataException($"flite ended with exit code {started.Program.ExitCode}.");
        }
    }

    public void Dispose() => Interlocked.Exchange(ref _waiting, null)?.Dispose();

    private Started? Waiting(double speed)
    {
        var one = Interlocked.Exchange(ref _waiting, null);
        if (one is null || one.Speed == speed && !one.Program.HasExited)
        {
            return one;
        }

        one.Dispose();
        return null;
    }

    private Started Start(double speed) =>
        new(
            speed,
            Programs.Start(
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
                    Environment = { ["ALSA_CONFIG_PATH"] = Alsa },
                }
            )
        );

    private sealed record Started(double Speed, Process Program) : IDisposable
    {
        public void Dispose()
        {
            if (!Program.HasExited)
            {
                Program.Kill();
            }

            Program.Dispose();
        }
    }
}
