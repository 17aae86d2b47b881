using System.Buffers.Binary;
using System.Net.WebSockets;
using System.Security.Cryptography;
using System.Text;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

/// <summary>
/// An authenticated connection to a guest's VNC server. It carries RFB 3.8 (RFC 6143) from the ClientInit message on,
/// so its user needs no password. Dispose it to disconnect.
/// </summary>
public sealed class ProxmoxVncConnection : IDisposable
{
    private const byte VncAuthentication = 2;
    private const int ChallengeBytes = 16;
    private const int KeyBytes = 8;
    private readonly ProxmoxTerminal channel;
    private readonly RequestContext call;

    private ProxmoxVncConnection(WebSocket socket, RequestContext requestContext)
    {
        channel = new(socket, requestContext, default);
        call = requestContext;
    }

    /// <summary>Reads the next bytes. Returns 0 once Proxmox has closed the console.</summary>
    /// <exception cref="ProxmoxException">The connection was lost.</exception>
    public ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken) =>
        channel.ReadAsync(buffer, cancellationToken);

    /// <summary>Sends bytes. Does not fail on a closed console; only reads report that.</summary>
    public async Task WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        while (bytes.Length > 0)
        {
            var length = Math.Min(bytes.Length, ProxmoxTerminal.MaxChunkBytes);
            await channel.SendAsync(bytes[..length], cancellationToken);
            bytes = bytes[length..];
        }
    }

    public void Dispose() => channel.Dispose();

    internal static async Task<ProxmoxVncConnection> AuthenticateAsync(
        WebSocket socket,
        TerminalTicket ticket,
        RequestContext requestContext,
        CancellationToken cancellationToken
    )
    {
        var connection = new ProxmoxVncConnection(socket, requestContext);
        await connection.NegotiateAsync(ticket.Password ?? ticket.Ticket, cancellationToken);
        return connection;
    }

    private async Task NegotiateAsync(string password, CancellationToken cancellationToken)
    {
        var version = "RFB 003.008\n"u8.ToArray();
        var offeredVersion = await ReadExactlyAsync(version.Length, cancellationToken);
        if (!offeredVersion.AsSpan().SequenceEqual(version))
        {
            throw CreateException(ProxmoxFailure.BadAnswer, "the VNC server does not use RFB 3.8");
        }

        await WriteAsync(version, cancellationToken);
        var count = await ReadExactlyAsync(1, cancellationToken);
        var securityTypes = await ReadExactlyAsync(count[0], cancellationToken);
        if (!securityTypes.Contains(VncAuthentication))
        {
            throw CreateException(ProxmoxFailure.BadAnswer, "the VNC server does not offer password authentication");
        }

        await WriteAsync((byte[])[VncAuthentication], cancellationToken);
        var challenge = await ReadExactlyAsync(ChallengeBytes, cancellationToken);
        await WriteAsync(EncryptChallenge(challenge, password), cancellationToken);
        var result = await ReadExactlyAsync(sizeof(uint), cancellationToken);
        if (BinaryPrimitives.ReadUInt32BigEndian(result) != 0)
        {
            throw CreateException(ProxmoxFailure.Forbidden, "the VNC server rejected the password");
        }
    }

    /// <summary>The DES key is the first eight bytes of the password, each with its bits reversed.</summary>
    private byte[] EncryptChallenge(byte[] challenge, string password)
    {
        var key = new byte[KeyBytes];
        foreach (var (index, value) in Encoding.Latin1.GetBytes(password).Take(KeyBytes).Index())
        {
            for (var bit = 0; bit < 8; bit++)
            {
                key[index] |= (byte)(((value >> bit) & 1) << (7 - bit));
            }
        }

        try
        {
            using var des = DES.Create();
            des.Key = key;
            return des.EncryptEcb(challenge, PaddingMode.None);
        }
        catch (CryptographicException failure)
        {
            throw CreateException(
                ProxmoxFailure.Tls,
                "VNC authentication needs DES. Install OpenSSL's legacy provider on the machine that runs this client",
                failure
            );
        }
    }

    private async Task<byte[]> ReadExactlyAsync(int count, CancellationToken cancellationToken)
    {
        var bytes = new byte[count];
        var filled = 0;
        while (filled < count)
        {
            var read = await ReadAsync(bytes.AsMemory(filled), cancellationToken);
            if (read == 0)
            {
                throw CreateException(
                    ProxmoxFailure.Unreachable,
                    "the VNC server closed the connection. Check the guest's display and the log of its vncproxy task"
                );
            }

            filled += read;
        }

        return bytes;
    }

    private ProxmoxException CreateException(ProxmoxFailure kind, string reason, Exception? inner = null) =>
        call.CreateException(kind, reason, inner, reason: reason);
}
