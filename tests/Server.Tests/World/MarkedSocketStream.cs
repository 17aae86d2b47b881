using System.Net.Sockets;

namespace Jarvis.Server.Tests.World;

/// <summary>
/// An HTTP connection to another program. It counts as external work while a response or more of its body is expected.
/// </summary>
internal sealed class MarkedSocketStream(Socket socket, TestWork? work) : NetworkStream(socket, ownsSocket: true)
{
    private int _expectsData;

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        SetExpectsData(true);
        return base.WriteAsync(buffer, cancellationToken);
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        // The HTTP handler watches an idle connection with an empty read.
        if (buffer.IsEmpty)
        {
            return await base.ReadAsync(buffer, cancellationToken);
        }

        SetExpectsData(true);
        try
        {
            return await base.ReadAsync(buffer, cancellationToken);
        }
        finally
        {
            SetExpectsData(false);
        }
    }

    protected override void Dispose(bool disposing)
    {
        base.Dispose(disposing);
        SetExpectsData(false);
    }

    private void SetExpectsData(bool expectsData)
    {
        var value = expectsData ? 1 : 0;
        work?.AddExternalWaits(value - Interlocked.Exchange(ref _expectsData, value));
    }
}
