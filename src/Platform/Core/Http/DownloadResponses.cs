using Microsoft.Net.Http.Headers;

namespace Jarvis.Platform.Core;

internal static class DownloadResponses
{
    /// <summary>Sets the headers of a file download and returns the stream for its content.</summary>
    public static Stream StartDownload(this HttpResponse response, string name, long? size)
    {
        response.ContentType = "application/octet-stream";
        response.ContentLength = size;
        response.Headers.ContentDisposition = new ContentDispositionHeaderValue("attachment")
        {
            FileNameStar = name,
        }.ToString();
        return response.Body;
    }
}
