using System.Text;

namespace Jarvis.Server.Tests;

/// <summary>Captures the text of each WriteLine call, and lets a test wait for the next one.</summary>
internal sealed class CapturingTextWriter : TextWriter
{
    private readonly System.Threading.Channels.Channel<string> _texts =
        System.Threading.Channels.Channel.CreateUnbounded<string>();

    public override Encoding Encoding => Encoding.UTF8;

    public override void WriteLine(string? value) => _texts.Writer.TryWrite(value ?? "");

    /// <summary>Waits for the next unread text.</summary>
    public Task<string> NextAsync() =>
        _texts
            .Reader.ReadAsync(TestContext.Current.CancellationToken)
            .AsTask()
            .WaitAsync(TestTimeout.Hang, TestContext.Current.CancellationToken);

    public bool IsEmpty => _texts.Reader.Count == 0;
}
