using System.Net;
using System.Net.Http.Headers;
using System.Runtime.ExceptionServices;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Proxmox;

/// <summary>
/// Streams a file in the only multipart form that pveproxy parses: a known length, an unquoted boundary, quoted names,
/// the fields in a fixed order, and the file last.
/// </summary>
internal sealed class UploadContent : HttpContent
{
    private const int BufferSize = 256 * 1024;

    /// <summary>pveproxy closes a connection that is silent for 5 s.</summary>
    private static readonly TimeSpan KeepAliveInterval = TimeSpan.FromSeconds(1);

    private readonly UploadRequest request;
    private readonly TimeProvider clock;
    private readonly Action onActivity;
    private readonly byte[] header;
    private readonly byte[] trailer;

    /// <summary>The latest chunk. It is held back, so that there is something to send while the source stalls.</summary>
    private ReadOnlyMemory<byte> unsent;

    public UploadContent(UploadRequest request, TimeProvider clock, Action onActivity)
    {
        this.request = request;
        this.clock = clock;
        this.onActivity = onActivity;
        var boundary = RandomNumberGenerator.GetHexString(40, lowercase: true);
        var partStart = $"--{boundary}\r\nContent-Disposition: form-data; name=";
        string Field(string name, string? value) => value is null ? "" : $"{partStart}\"{name}\"\r\n\r\n{value}\r\n";

        header = Encoding.ASCII.GetBytes(
            Field("content", request.Content)
                + Field("checksum-algorithm", request.ChecksumAlgorithm)
                + Field("checksum", request.Checksum)
                + $"{partStart}\"filename\"; filename=\"{request.FileName}\"\r\n"
                + "Content-Type: application/octet-stream\r\n\r\n"
        );
        trailer = Encoding.ASCII.GetBytes($"\r\n--{boundary}--\r\n");
        Headers.ContentType = MediaTypeHeaderValue.Parse($"multipart/form-data; boundary={boundary}");
    }

    /// <summary>Whether reading the source has begun, so that the upload cannot be sent again.</summary>
    public bool WasStarted { get; private set; }

    /// <summary>Whether sending the end has begun. Until then, Proxmox discards the upload if the connection closes.</summary>
    public bool WasCompleted { get; private set; }

    /// <summary>What the source or the caller's check threw. The HTTP client reports it as a connection error.</summary>
    public ExceptionDispatchInfo? SourceFailure { get; private set; }

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
        SerializeToStreamAsync(stream, context, CancellationToken.None);

    protected override async Task SerializeToStreamAsync(
        Stream stream,
        TransportContext? context,
        CancellationToken cancellationToken
    )
    {
        WasStarted = true;
        await stream.WriteAsync(header, cancellationToken);
        await stream.FlushAsync(cancellationToken);
        var buffer = new byte[BufferSize];
        var spare = new byte[BufferSize];
        var total = 0L;
        while (true)
        {
            var read = ReadAsync(buffer, total, cancellationToken);
            await KeepAliveUntilAsync(read, stream, cancellationToken);
            var length = await read;
            await stream.WriteAsync(unsent, cancellationToken);
            onActivity();
            if (length == 0)
            {
                break;
            }

            total += length;
            request.OnProgress?.Invoke(total);
            unsent = buffer.AsMemory(0, length);
            (buffer, spare) = (spare, buffer);
        }

        await stream.FlushAsync(cancellationToken);
        WasCompleted = true;
        await stream.WriteAsync(trailer, cancellationToken);
    }

    protected override bool TryComputeLength(out long length)
    {
        length = header.Length + request.Size + trailer.Length;
        return true;
    }

    /// <summary>Returns 0 only if the source had the declared size and the caller's check has passed.</summary>
    private async Task<int> ReadAsync(byte[] buffer, long total, CancellationToken cancellationToken)
    {
        try
        {
            var length = await request.Source.ReadAsync(buffer, cancellationToken);
            if (length == 0 ? total < request.Size : total + length > request.Size)
            {
                throw new InvalidDataException("The file does not have the declared size.");
            }

            if (length == 0 && request.BeforeCompletion is { } check)
            {
                await check(cancellationToken);
            }

            return length;
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            SourceFailure = ExceptionDispatchInfo.Capture(failure);
            throw;
        }
    }

    private async Task KeepAliveUntilAsync(Task read, Stream stream, CancellationToken cancellationToken)
    {
        while (!read.IsCompleted && !unsent.IsEmpty)
        {
            await read.WaitAsync(KeepAliveInterval, clock, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
            if (!read.IsCompleted)
            {
                await stream.WriteAsync(unsent[..1], cancellationToken);
                await stream.FlushAsync(cancellationToken);
                unsent = unsent[1..];
            }
        }
    }
}
