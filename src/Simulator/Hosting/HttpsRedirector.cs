using System.Buffers;
using System.Text;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http.Features;

namespace Jarvis.Simulator.Hosting;

/// <summary>Redirects plain HTTP on the TLS port to HTTPS: 301 for GET and HEAD, 308 for other methods.</summary>
internal static class HttpsRedirector
{
    private const byte TlsHandshake = 0x16;
    private const int MaxHeaderBytes = 8 * 1024;

    public static async Task ServeAsync(ConnectionContext connection, ConnectionDelegate tls)
    {
        var input = connection.Transport.Input;
        var read = await input.ReadAsync(connection.ConnectionClosed);
        var isAlreadySecure = connection.Features.Get<ITlsConnectionFeature>() is not null;
        if (isAlreadySecure || read.Buffer.IsEmpty || read.Buffer.FirstSpan[0] == TlsHandshake)
        {
            input.AdvanceTo(read.Buffer.Start);
            await tls(connection);
            return;
        }

        while (!HasCompleteHeaders(read.Buffer) && read.Buffer.Length < MaxHeaderBytes && !read.IsCompleted)
        {
            input.AdvanceTo(read.Buffer.Start, read.Buffer.End);
            read = await input.ReadAsync(connection.ConnectionClosed);
        }

        var lines = Encoding.Latin1.GetString(read.Buffer).Split("\r\n");
        input.AdvanceTo(read.Buffer.End);
        var requestLine = lines[0].Split(' ');
        if (requestLine.Length == 3)
        {
            var host = lines
                .FirstOrDefault(l => l.StartsWith("Host:", StringComparison.OrdinalIgnoreCase))
                ?[5..].Trim();
            var status = requestLine[0] is "GET" or "HEAD" ? "301 Moved Permanently" : "308 Permanent Redirect";
            var response =
                $"HTTP/1.1 {status}\r\nLocation: https://{host ?? connection.LocalEndPoint!.ToString()}{requestLine[1]}"
                + "\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";
            await connection.Transport.Output.WriteAsync(
                Encoding.Latin1.GetBytes(response),
                connection.ConnectionClosed
            );
        }

        await connection.Transport.Output.CompleteAsync();
    }

    private static bool HasCompleteHeaders(ReadOnlySequence<byte> buffer) =>
        Encoding.Latin1.GetString(buffer).Contains("\r\n\r\n", StringComparison.Ordinal);
}
