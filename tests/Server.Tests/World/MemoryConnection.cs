using System.Buffers;
using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;

namespace Jarvis.Server.Tests.World;

/// <summary>The server's end of a connection in memory.</summary>
internal sealed class MemoryConnection : DefaultConnectionContext
{
    private const int ClientPort = 50_000;
    private const int BufferBytes = 1 << 20;

    private static readonly PipeOptions Options = new(
        pauseWriterThreshold: BufferBytes,
        resumeWriterThreshold: BufferBytes / 2,
        useSynchronizationContext: false
    );

    /// <param name="address">The listener's address.</param>
    /// <param name="skipsTls">Whether the server treats the plain data as if a TLS handshake had succeeded.</param>
    public MemoryConnection(IPEndPoint address, bool skipsTls)
    {
        var toServer = new Pipe(Options);
        var toClient = new Pipe(Options);
        Transport = new DuplexPipe(toServer.Reader, toClient.Writer);
        Client = new(toClient.Reader, toServer.Writer, onClosed: () => base.Abort(new("The client closed.")));
        LocalEndPoint = address;
        var isIPv6 = address.AddressFamily is AddressFamily.InterNetworkV6;
        RemoteEndPoint = new IPEndPoint(isIPv6 ? IPAddress.IPv6Loopback : IPAddress.Loopback, ClientPort);
        Features.Set<IMemoryPoolFeature>(BlockPool.Instance);
        if (skipsTls)
        {
            Features.Set<ITlsConnectionFeature>(new SkippedTls());
        }
    }

    public MemoryClientStream Client { get; }

    public override void Abort(ConnectionAbortedException abortReason) => Client.Reset(abortReason);

    public override async ValueTask DisposeAsync()
    {
        await Transport.Input.CompleteAsync();
        await Transport.Output.CompleteAsync();
        base.Abort(new("The server closed."));
    }

    private sealed record DuplexPipe(PipeReader Input, PipeWriter Output) : IDuplexPipe;

    /// <summary>Kestrel expects whole blocks, as its own pool returns them.</summary>
    private sealed class BlockPool : MemoryPool<byte>, IMemoryPoolFeature
    {
        public static BlockPool Instance { get; } = new();

        public MemoryPool<byte> MemoryPool => this;

        public override int MaxBufferSize => 4096;

        public override IMemoryOwner<byte> Rent(int minBufferSize = -1) => Shared.Rent(MaxBufferSize);

        protected override void Dispose(bool disposing) { }
    }

    private sealed class SkippedTls : ITlsConnectionFeature
    {
        public X509Certificate2? ClientCertificate { get; set; }

        public Task<X509Certificate2?> GetClientCertificateAsync(CancellationToken cancellationToken) =>
            Task.FromResult(ClientCertificate);
    }
}
