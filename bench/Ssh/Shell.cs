using System.Diagnostics;
using System.Text;

namespace Jarvis.Bench.Ssh;

/// <summary>A terminal on a host, and the last of what it said.</summary>
internal abstract class Shell(CancellationToken cancellationToken) : IAsyncDisposable
{
    private const int Kept = 200;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);
    private readonly SemaphoreSlim _news = new(0);
    private readonly Lock _lock = new();
    private string _last = "";

    /// <summary>How many it said.</summary>
    public long Bytes { get; private set; }

    protected CancellationToken Stop => cancellationToken;

    public abstract Task TypeAsync(string text);

    /// <summary>Waits until the last that was said is this.</summary>
    public Task SaysAsync(string text) =>
        UntilAsync(() =>
        {
            lock (_lock)
            {
                return _last.EndsWith(text, StringComparison.Ordinal);
            }
        });

    public virtual ValueTask DisposeAsync()
    {
        _news.Dispose();
        return default;
    }

    protected async Task UntilAsync(Func<bool> holds)
    {
        while (!holds())
        {
            if (!await _news.WaitAsync(Patience, cancellationToken))
            {
                throw new TimeoutException($"Nothing more came; the last was: {_last}");
            }
        }
    }

    protected void Said(ReadOnlySpan<byte> bytes)
    {
        lock (_lock)
        {
            Bytes += bytes.Length;
            var last = _last + Encoding.Latin1.GetString(bytes[Math.Max(0, bytes.Length - Kept)..]);
            _last = last[Math.Max(0, last.Length - Kept)..];
        }

        Wake();
    }

    protected void Wake() => _news.Release();
}

/// <summary>By OpenSSH's own client.</summary>
internal sealed class PlainShell : Shell
{
    private readonly Process _ssh;
    private readonly Task _reading;

    public PlainShell(Sshd sshd, CancellationToken cancellationToken)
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
        await _ssh.StandardInput.BaseStream.WriteAsync(Encoding.UTF8.GetBytes(text), Stop);
        await _ssh.StandardInput.BaseStream.FlushAsync(Stop);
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
        while (await _ssh.StandardOutput.BaseStream.ReadAsync(buffer, Stop) is var read and > 0)
        {
            Said(buffer.AsSpan(0, read));
        }
    }
}
