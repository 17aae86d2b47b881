using System.Net.Security;

namespace Jarvis.Server.Tests.World;

/// <summary>Passes data through unencrypted. The HTTP handler starts no handshake on an <see cref="SslStream"/>.</summary>
internal sealed class SkippedTlsStream(Stream inner) : SslStream(inner)
{
    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        InnerStream.ReadAsync(buffer, cancellationToken);

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        InnerStream.WriteAsync(buffer, cancellationToken);
}
