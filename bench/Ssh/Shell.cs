using System.Diagnostics;
using System.Text;

namespace Jarvis.Bench.Ssh;

/// <summary>A terminal on a host. Retains the end of its output.</summary>
internal abstract class Shell(CancellationToken cancellationToken) : IAsyncDisposable
{
    private const int TailLength = 200;
    private static readonly TimeSpan OutputTimeout = TimeSpan.FromSeconds(30);
    private readonly SemaphoreSlim _changed = new(0);
    private readonly Lock _lock = new();
    private string _tail = "";

    /// <summary>The total number of output bytes.</summary>
    public long Bytes { get; private set; }

    protected CancellationToken Cancellation => cancellationToken;

    public abstract Task TypeAsync(string text);

    /// <summary>Waits until the output ends with the text.</summary>
    public Task WaitForOutputAsync(string text) =>
        WaitUntilAsync(() =>
        {
            lock (_lock)
            {
                return _tail.EndsWith(text, StringComparison.Ordinal);
            }
        });

    public virtual ValueTask DisposeAsync()
    {
        _changed.Dispose();
        return default;
    }

    protected async Task WaitUntilAsync(Func<bool> condition)
    {
        while (!condition())
        {
            if (!await _changed.WaitAsync(OutputTimeout, cancellationToken))
            {
                throw new TimeoutException($"Timed out waiting for output. The last output was: {_tail}");
            }
        }
    }

    protected void OnOutput(ReadOnlySpan<byte> bytes)
    {
        lock (_lock)
        {
            Bytes += bytes.Length;
            var tail = _tail + Encoding.Latin1.GetString(bytes[Math.Max(0, bytes.Length - TailLength)..]);
            _tail = tail[Math.Max(0, tail.Length - TailLength)..];
        }

        SignalChange();
    }

    protected void SignalChange() => _changed.Release();
}

/// <summary>A terminal through OpenSSH's client, as the baseline.</summary>
internal sealed class OpenSshShell : Shell
{
    private readonly Process _ssh;
    private readonly Task _reading;

    public OpenSshShell(Sshd sshd, CancellationToken cancellationToken)
        : base(cancellationToken)
    {
        _ssh = Process.Start(
            new ProcessStartInfo("ssh", [.. sshd.Options, "-tt", Sshd.Target])
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            }
        )!;
        _reading = ReadAsync();
    }

    public override async Task TypeAsync(string text)
    {
        await _ssh.StandardInput.BaseStream.WriteAsync(Encoding.UTF8.GetBytes(text), Cancellation);
        await _ssh.StandardInput.BaseStream.FlushAsync(Cancellation);
    }

    public override async ValueTask DisposeAsync()
    {
        _ssh.Kill();
        await _reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _ssh.Dispose();
        await base.DisposeAsync();
    }

    private async Task ReadAsync()
    {
        var buffer = new byte[32 * 1024];
        while (await _ssh.StandardOutput.BaseStream.ReadAsync(buffer, Cancellation) is var read and > 0)
        {
            OnOutput(buffer.AsSpan(0, read));
        }
    }
}
