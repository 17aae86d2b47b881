using System.Buffers;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http.Features;

namespace Jarvis.Simulator.Api;

/// <summary>An HTTP response: status, reason phrase, headers and the JSON envelope around the data.</summary>
internal sealed class PveResponse(int status, string reason, ReadOnlyMemory<byte> body, string? contentType)
{
    private const int CompressionThreshold = 1024;

    private static readonly JsonWriterOptions WriterOptions = new()
    {
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        SkipValidation = true,
    };

    public int Status => status;
    public string Reason => reason;
    public ReadOnlyMemory<byte> Body => body;

    public static PveResponse Empty(int status, string reason) => new(status, reason, default, null);

    public static PveResponse Text(int status, string reason) =>
        new(status, reason, Encoding.UTF8.GetBytes(reason), "text/plain");

    public static PveResponse Html(string text) =>
        new(200, "OK", Encoding.UTF8.GetBytes(text), "text/html;charset=UTF-8");

    /// <summary>The response to a failed sign-in, which has less detail than other errors.</summary>
    public static PveResponse NullData(PveException error) =>
        new(
            error.Status,
            error.Reason,
            Encoding.UTF8.GetBytes("{\"data\":null,\"message\":\"" + error.Reason + "\\n\"}"),
            JsonContentType
        );

    public static PveResponse Data(Action<Utf8JsonWriter> write)
    {
        var buffer = new ArrayBufferWriter<byte>(256);
        using (var json = new Utf8JsonWriter(buffer, WriterOptions))
        {
            json.WriteStartObject();
            json.WritePropertyName("data"u8);
            write(json);
            json.WriteEndObject();
        }

        return new(200, "OK", buffer.WrittenMemory, JsonContentType);
    }

    /// <summary>Returns a copy of the response with a different body.</summary>
    public PveResponse WithBody(byte[] bytes) => new(status, reason, bytes, contentType);

    /// <summary>Runs the endpoint's handler and wraps its output in the json or extjs envelope.</summary>
    public static PveResponse From(ApiCall call, bool extjs)
    {
        var buffer = new ArrayBufferWriter<byte>(call.Endpoint.ResponseSizeHint);
        using (var json = new Utf8JsonWriter(buffer, WriterOptions))
        {
            json.WriteStartObject();
            json.WritePropertyName("data"u8);
            var before = json.BytesCommitted + json.BytesPending;
            call.Endpoint.Handler(call, json);
            if (call.Download is { } download)
            {
                return new(200, "OK", download, "application/octet-stream");
            }

            if (json.BytesCommitted + json.BytesPending == before)
            {
                json.WriteNullValue();
            }

            if (call.Total is { } total)
            {
                json.WriteNumber("total"u8, total);
            }

            if (call.Changes is { } changes)
            {
                json.WriteString("changes"u8, changes);
            }

            if (extjs)
            {
                json.WriteNumber("success"u8, 1);
            }

            json.WriteEndObject();
        }

        call.Endpoint.ResponseSizeHint = Math.Max(256, buffer.WrittenCount + (buffer.WrittenCount / 8));
        return new(200, "OK", buffer.WrittenMemory, JsonContentType);
    }

    public static PveResponse From(PveException error, bool extjs)
    {
        if (error.Status == 401 || error.Status is >= 595 and <= 599)
        {
            return Empty(error.Status, error.Reason);
        }

        var buffer = new ArrayBufferWriter<byte>(256);
        using (var json = new Utf8JsonWriter(buffer, WriterOptions))
        {
            json.WriteStartObject();
            json.WriteNull("data"u8);
            json.WriteString("message"u8, error.Reason + "\n");
            if (extjs)
            {
                json.WriteNumber("success"u8, 0);
                json.WriteNumber("status"u8, error.Status);
            }

            if (error.Errors is { } errors)
            {
                json.WriteStartObject("errors"u8);
                foreach (var (name, text) in errors)
                {
                    json.WriteString(name, text);
                }

                json.WriteEndObject();
            }

            json.WriteEndObject();
        }

        return extjs
            ? new(200, "OK", buffer.WrittenMemory, JsonContentType)
            : new(error.Status, error.Reason, buffer.WrittenMemory, JsonContentType);
    }

    public const string JsonContentType = "application/json;charset=UTF-8";

    public async Task SendAsync(HttpContext context, DateTimeOffset date, bool close, int? truncateAt = null)
    {
        var response = context.Response;
        response.StatusCode = status;
        context.Features.Get<IHttpResponseFeature>()!.ReasonPhrase = SanitizeReasonPhrase(reason);
        var httpDate = date.ToString("R", null);
        response.Headers.Server = "pve-api-daemon/3.0";
        response.Headers.CacheControl = "max-age=0";
        response.Headers.Pragma = "no-cache";
        response.Headers.Date = httpDate;
        response.Headers.Expires = httpDate;
        response.ContentType = contentType;
        if (close || status >= 400)
        {
            response.Headers.Connection = "close";
        }

        var bytes = body;
        if (bytes.Length > CompressionThreshold && Accepts(context.Request, "gzip"))
        {
            bytes = Compress(bytes);
            response.Headers.ContentEncoding = "gzip";
        }

        response.ContentLength = bytes.Length;
        if (!HttpMethods.IsHead(context.Request.Method))
        {
            await response.Body.WriteAsync(
                bytes[..(truncateAt is { } limit ? Math.Min(limit, bytes.Length / 2) : bytes.Length)],
                context.RequestAborted
            );
        }
    }

    private static bool Accepts(HttpRequest request, string encoding) =>
        request.Headers.AcceptEncoding.ToString().Contains(encoding, StringComparison.OrdinalIgnoreCase);

    private static ReadOnlyMemory<byte> Compress(ReadOnlyMemory<byte> bytes)
    {
        using var output = new MemoryStream(bytes.Length / 6);
        using (var gzip = new GZipStream(output, CompressionLevel.Fastest, true))
        {
            gzip.Write(bytes.Span);
        }

        return output.GetBuffer().AsMemory(0, (int)output.Length);
    }

    private static string SanitizeReasonPhrase(string reason)
    {
        var line = reason.Split('\n')[0].TrimEnd('\r');
        return string.Create(line.Length, line, static (chars, text) =>
        {
            for (var i = 0; i < chars.Length; i++)
            {
                chars[i] = text[i] is >= ' ' and < (char)127 ? text[i] : '?';
            }
        });
    }
}
