using System.Buffers;
using System.IO.Pipelines;
using System.Net.Sockets;

namespace Jarvis.Server.Tests.World;

/// <summary>The client's end of a connection in memory. It fails like a socket when the server resets the connection.</summary>
internal sealed class MemoryClientStream(PipeReader input, PipeWriter output, Action onClosed) : Stream
{
    // A pipe must not be completed while another thread uses that end.
    private readonly Lock _lock = new();
    private bool _isReading;
    private bool _isClosed;
    private bool _isDisposed;

    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <summary>Ends the connection from the server's side. The client can still read what was sent before.</summary>
    public void Reset(Exception reason)
    {
        lock (_lock)
        {
            Close(reason);
        }
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        ValueTask<ReadResult> pending;
        lock (_lock)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            if (_isClosed)
            {
                input.CancelPendingRead();
            }

            pending = input.ReadAsync(cancellationToken);
            _isReading = true;
        }

        try
        {
            var read = await pending;
            var data = read.Buffer.Slice(0, Math.Min(buffer.Length, read.Buffer.Length));
            var (length, wasReset) = ((int)data.Length, read.IsCanceled && read.Buffer.IsEmpty);
            data.CopyTo(buffer.Span);
            input.AdvanceTo(data.End);
            return wasReset ? throw CreateResetError() : length;
        }
        finally
        {
            lock (_lock)
            {
                _isReading = false;
                CompleteInputIfDisposed();
            }
        }
    }

    public override async ValueTask WriteAsync(
        ReadOnlyMemory<byte> buffer,
        CancellationToken cancellationToken = default
    )
    {
        ValueTask<FlushResult> pending;
        lock (_lock)
        {
            pending = _isClosed ? throw CreateResetError() : output.WriteAsync(buffer, cancellationToken);
        }

        if ((await pending).IsCanceled)
        {
            throw CreateResetError();
        }
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override int Read(byte[] buffer, int offset, int count) =>
        ReadAsync(buffer, offset, count, CancellationToken.None).GetAwaiter().GetResult();

    public override void Write(byte[] buffer, int offset, int count) =>
        WriteAsync(buffer, offset, count, CancellationToken.None).GetAwaiter().GetResult();

    public override void Flush() { }

    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        lock (_lock)
        {
            _isDisposed = true;
            Close(reason: null);
            CompleteInputIfDisposed();
        }

        base.Dispose(disposing);
    }

    private static IOException CreateResetError()
    {
        var error = new SocketException((int)SocketError.ConnectionReset);
        return new($"Unable to read data from the transport connection: {error.Message}.", error);
    }

    private void Close(Exception? reason)
    {
        if (!_isClosed)
        {
            _isClosed = true;
            output.CancelPendingFlush();
            output.Complete(reason);
            input.CancelPendingRead();
            onClosed();
        }
    }

    private void CompleteInputIfDisposed()
    {
        if (_isDisposed && !_isReading)
        {
            input.Complete();
        }
    }
}
