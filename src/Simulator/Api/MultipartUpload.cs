using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Net.Http.Headers;

namespace Jarvis.Simulator.Api;

/// <summary>Reads a multipart upload. Keeps the form fields, but only the name and size of the file.</summary>
internal static class MultipartUpload
{
    private const long MaxFileBytes = 256L << 20;
    private const int MaxFieldLength = 64 * 1024;

    /// <summary>The argument that carries the size of the file.</summary>
    public const string SizeArgument = "tmpfilename";

    public static async Task<RequestArguments> ReadAsync(HttpContext http, CancellationToken cancellationToken)
    {
        if (
            !MediaTypeHeaderValue.TryParse(http.Request.ContentType, out var type)
            || HeaderUtilities.RemoveQuotes(type.Boundary).ToString() is not { Length: > 0 and < 80 } boundary
        )
        {
            throw new PveException(506, $"upload 'Content-Type '{http.Request.ContentType}' not implemented");
        }

        var arguments = new RequestArguments();
        var reader = new MultipartReader(boundary, http.Request.Body) { BodyLengthLimit = MaxFileBytes };
        while (await reader.ReadNextSectionAsync(cancellationToken) is { } section)
        {
            var part = ContentDispositionHeaderValue.Parse(section.ContentDisposition ?? "form-data");
            var name = HeaderUtilities.RemoveQuotes(part.Name).ToString();
            if (part.FileName.HasValue)
            {
                arguments["filename"] = [HeaderUtilities.RemoveQuotes(part.FileName).ToString()];
                arguments[SizeArgument] =
                [
                    (await CountBytesAsync(section.Body, MaxFileBytes, cancellationToken)).ToString(null, null),
                ];
                continue;
            }

            using var text = new StreamReader(section.Body);
            var buffer = new char[MaxFieldLength];
            var length = await text.ReadBlockAsync(buffer, cancellationToken);
            arguments[name] = [new string(buffer, 0, length)];
        }

        return arguments;
    }

    private static async Task<long> CountBytesAsync(Stream stream, long limit, CancellationToken cancellationToken)
    {
        var buffer = new byte[64 * 1024];
        var total = 0L;
        for (int read; (read = await stream.ReadAsync(buffer, cancellationToken)) > 0; )
        {
            total += read;
            _ = total <= limit ? true : throw new PveException(501, "for data too large");
        }

        return total;
    }
}
