using System.Buffers;
using System.Buffers.Text;
using System.Reflection;
using System.Text.Json;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.Metadata;

namespace Jarvis.Assistant.Chat;

/// <summary>Streams the events of a chat run as Server-Sent Events, starting after a cursor.</summary>
internal sealed class ChatRunStreamResult(ChatRun run, long cursor) : IResult, IEndpointMetadataProvider
{
    private const string ContentType = "text/event-stream";

    public static void PopulateMetadata(MethodInfo method, EndpointBuilder builder) =>
        builder.Metadata.Add(
            new ProducesResponseTypeMetadata(StatusCodes.Status200OK, typeof(RunEvent), [ContentType])
        );

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var response = httpContext.Response;
        var cancellationToken = httpContext.RequestAborted;
        response.ContentType = ContentType;
        response.Headers.CacheControl = "no-cache,no-store";
        response.Headers.ContentEncoding = "identity";
        httpContext.Features.Get<IHttpResponseBodyFeature>()?.DisableBuffering();
        await using var json = new Utf8JsonWriter(response.BodyWriter);
        Write(response.BodyWriter, json, new(run.Id, cursor, new TurnEvent.Begun(run.Session)));
        await response.BodyWriter.FlushAsync(cancellationToken);
        await foreach (var runEvent in run.ReadAsync(cursor, cancellationToken))
        {
            Write(response.BodyWriter, json, runEvent);
            await response.BodyWriter.FlushAsync(cancellationToken);
        }
    }

    /// <summary>Writes one event. Its id is the cursor from which a client can resume.</summary>
    internal static void Write(IBufferWriter<byte> output, Utf8JsonWriter json, RunEvent runEvent)
    {
        output.Write("event: turn\nid: "u8);
        var span = output.GetSpan(20);
        Utf8Formatter.TryFormat(runEvent.Cursor, span, out var digits);
        output.Advance(digits);
        output.Write("\ndata: "u8);
        json.Reset(output);
        JsonSerializer.Serialize(json, runEvent, AgentJson.Default.RunEvent);
        json.Flush();
        output.Write("\n\n"u8);
    }
}
