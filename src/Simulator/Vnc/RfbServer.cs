using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Vnc;

/// <summary>A minimal VNC server (RFB 3.8, RFC 6143) that draws a guest's text console with the Raw encoding.</summary>
internal sealed class RfbServer(Stream stream, VirtualCluster cluster, GuestTty tty)
{
    private const byte VncAuthentication = 2;
    private const byte SetPixelFormat = 0;
    private const byte SetEncodings = 2;
    private const byte UpdateRequest = 3;
    private const byte KeyEvent = 4;
    private const byte PointerEvent = 5;
    private const byte ClientCutText = 6;
    private const int MaxCutTextBytes = 1024 * 1024;
    private const int RectangleHeaderBytes = 12;

    private readonly TextScreen screen = new();
    private readonly VncKeyboard keyboard = new();
    private int bytesPerPixel = 4;
    private bool isUpdateRequested;

    /// <summary>Returns when the client fails to authenticate or sends an invalid message.</summary>
    /// <exception cref="EndOfStreamException">The client disconnected.</exception>
    public async Task ServeAsync(string password, CancellationToken cancellationToken)
    {
        if (!await AuthenticateAsync(password, cancellationToken))
        {
            return;
        }

        // ClientInit has only the shared flag, and every connection has its own screen.
        await ReadAsync(1, cancellationToken);
        await stream.WriteAsync(CreateServerInit(), cancellationToken);
        tty.Columns = TextScreen.Columns;
        tty.Rows = TextScreen.Rows;
        screen.Write(cluster.Read(_ => tty.GetBanner()));
        while (await HandleMessageAsync(cancellationToken))
        {
            if (isUpdateRequested && screen.TakeChangedRows() is { Count: > 0 } rows)
            {
                isUpdateRequested = false;
                await SendUpdateAsync(rows, cancellationToken);
            }
        }
    }

    private static byte[] Decrypt(byte[] response, string password)
    {
        using var des = DES.Create();
        des.Key = [.. password.PadRight(8, '\0').Take(8).Select(character => ReverseBits((byte)character))];
        return des.DecryptEcb(response, PaddingMode.None);
    }

    private static byte ReverseBits(byte value) =>
        (byte)Enumerable.Range(0, 8).Sum(bit => ((value >> bit) & 1) << (7 - bit));

    private static byte[] CreateServerInit()
    {
        var name = "Simulated guest"u8;
        // 32 bits per pixel, depth 24, little-endian, true color, the maximum and shift of each channel, and padding.
        byte[] pixelFormat = [32, 24, 0, 1, 0, 255, 0, 255, 0, 255, 16, 8, 0, 0, 0, 0];
        byte[] message = [0, 0, 0, 0, .. pixelFormat, 0, 0, 0, (byte)name.Length, .. name];
        BinaryPrimitives.WriteUInt16BigEndian(message, TextScreen.Width);
        BinaryPrimitives.WriteUInt16BigEndian(message.AsSpan(2), TextScreen.Rows * TextScreen.RowHeight);
        return message;
    }

    private async Task<bool> AuthenticateAsync(string password, CancellationToken cancellationToken)
    {
        var version = "RFB 003.008\n"u8.ToArray();
        await stream.WriteAsync(version, cancellationToken);
        if (!(await ReadAsync(version.Length, cancellationToken)).SequenceEqual(version))
        {
            return false;
        }

        await stream.WriteAsync((byte[])[1, VncAuthentication], cancellationToken);
        if (await ReadAsync(1, cancellationToken) is not [VncAuthentication])
        {
            return false;
        }

        var challenge = RandomNumberGenerator.GetBytes(16);
        await stream.WriteAsync(challenge, cancellationToken);
        if (Decrypt(await ReadAsync(challenge.Length, cancellationToken), password).SequenceEqual(challenge))
        {
            await stream.WriteAsync(new byte[4], cancellationToken);
            return true;
        }

        var reason = "Authentication failed"u8.ToArray();
        await stream.WriteAsync((byte[])[0, 0, 0, 1, 0, 0, 0, (byte)reason.Length, .. reason], cancellationToken);
        return false;
    }

    private async Task<bool> HandleMessageAsync(CancellationToken cancellationToken)
    {
        switch ((await ReadAsync(1, cancellationToken))[0])
        {
            case SetPixelFormat:
                bytesPerPixel = (await ReadAsync(19, cancellationToken))[3] / 8;
                return bytesPerPixel is 1 or 2 or 4;
            case SetEncodings:
                var header = await ReadAsync(3, cancellationToken);
                await ReadAsync(4 * BinaryPrimitives.ReadUInt16BigEndian(header.AsSpan(1)), cancellationToken);
                return true;
            case UpdateRequest:
                var isIncremental = (await ReadAsync(9, cancellationToken))[0] != 0;
                if (!isIncremental)
                {
                    screen.Invalidate();
                }

                isUpdateRequested = true;
                return true;
            case KeyEvent:
                var key = await ReadAsync(7, cancellationToken);
                HandleKey(BinaryPrimitives.ReadUInt32BigEndian(key.AsSpan(3)), isDown: key[0] != 0);
                return true;
            case PointerEvent:
                await ReadAsync(5, cancellationToken);
                return true;
            case ClientCutText:
                var cutText = await ReadAsync(7, cancellationToken);
                var length = BinaryPrimitives.ReadUInt32BigEndian(cutText.AsSpan(3));
                if (length > MaxCutTextBytes)
                {
                    return false;
                }

                await ReadAsync((int)length, cancellationToken);
                return true;
            default:
                return false;
        }
    }

    private void HandleKey(uint keysym, bool isDown)
    {
        var input = Encoding.UTF8.GetBytes(keyboard.Translate(keysym, isDown));
        screen.Write(cluster.Read(_ => tty.HandleInput(input)));
    }

    /// <summary>Sends one rectangle for each changed row of text.</summary>
    private async Task SendUpdateAsync(List<int> rows, CancellationToken cancellationToken)
    {
        await stream.WriteAsync(new byte[] { 0, 0, 0, (byte)rows.Count }, cancellationToken);
        foreach (var row in rows)
        {
            var rectangle = new byte[RectangleHeaderBytes + (TextScreen.Width * TextScreen.RowHeight * bytesPerPixel)];
            BinaryPrimitives.WriteUInt16BigEndian(rectangle.AsSpan(2), (ushort)(row * TextScreen.RowHeight));
            BinaryPrimitives.WriteUInt16BigEndian(rectangle.AsSpan(4), TextScreen.Width);
            BinaryPrimitives.WriteUInt16BigEndian(rectangle.AsSpan(6), TextScreen.RowHeight);
            screen.DrawRow(row, rectangle.AsSpan(RectangleHeaderBytes), bytesPerPixel);
            await stream.WriteAsync(rectangle, cancellationToken);
        }
    }

    private async Task<byte[]> ReadAsync(int count, CancellationToken cancellationToken)
    {
        var bytes = new byte[count];
        await stream.ReadExactlyAsync(bytes, cancellationToken);
        return bytes;
    }
}
