using System.Security.Cryptography;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Net.Http.Headers;

namespace Jarvis.Simulator.Api;

/// <summary>Reads a multipart upload. Keeps the form fields, but only the name, size and hash of the file.</summary>
internal static class MultipartUpload
{
    private const long MaxFileBytes = 64L << 30;
    private const int MaxFieldLength = 64 * 1024;

    /// <summary>The argument that carries the size of the file and, after a space, its hash if one was requested.</summary>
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
                using var hash = CreateHash(arguments);
                var size = await CountBytesAsync(section.Body, hash, cancellationToken);
                var digest = hash is null ? "" : Convert.ToHexStringLower(hash.GetHashAndReset());
                arguments[SizeArgument] = [$"{size.ToString(null, null)} {digest}"];
                continue;
            }

            using var text = new StreamReader(section.Body);
            var buffer = new char[MaxFieldLength];
            var length = await text.ReadBlockAsync(buffer, cancellationToken);
            arguments[name] = [new string(buffer, 0, length)];
        }

        return arguments;
    }

    /// <summary>Returns null without a checksum, and for the algorithms that are not simulated.</summary>
    private static IncrementalHash? CreateHash(RequestArguments arguments) =>
        arguments.TryGetValue("checksum-algorithm", out var algorithm)
        && algorithm is ["sha256" or "sha384" or "sha512"]
            ? IncrementalHash.CreateHash(new(algorithm[0].ToUpperInvariant()))
            : null;

    private static async Task<long> CountBytesAsync(
        Stream stream,
        IncrementalHash? hash,
        CancellationToken cancellationToken
    )
    {
        var buffer = new byte[64 * 1024];
        var total = 0L;
        for (int read; (read = await stream.ReadAsync(buffer, cancellationToken)) > 0; )
        {
            total += read;
            hash?.AppendData(buffer, 0, read);
        }

        return total;
    }
}
