using System.Net;
using System.Net.Http.Headers;
using System.Text;

namespace Jarvis.Proxmox;

/// <summary>
/// The fixed-length body of a write. Records whether sending has started, because until then the write cannot have
/// taken effect.
/// </summary>
internal sealed class TrackedFormContent : HttpContent
{
    private readonly byte[] bytes;

    public TrackedFormContent(string form, bool hasContentType)
    {
        bytes = Encoding.ASCII.GetBytes(form);
        if (hasContentType)
        {
            Headers.ContentType = new MediaTypeHeaderValue("application/x-www-form-urlencoded");
        }
    }

    public bool WasSent { get; private set; }

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
        SerializeToStreamAsync(stream, context, CancellationToken.None);

    protected override Task SerializeToStreamAsync(
        Stream stream,
        TransportContext? context,
        CancellationToken cancellationToken
    )
    {
        WasSent = true;
        return stream.WriteAsync(bytes, cancellationToken).AsTask();
    }

    protected override bool TryComputeLength(out long length)
    {
        length = bytes.Length;
        return true;
    }
}
