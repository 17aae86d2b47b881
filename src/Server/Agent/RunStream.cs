using System.Buffers;
using System.Buffers.Text;
using System.Reflection;
using System.Text.Json;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.Metadata;

namespace Jarvis.Server.Agent;

/// <summary>An answer as Server-Sent Events while it is given, from a cursor on. Nearly all are pieces of text: those are written without
/// leaving anything behind, for whoever asks next waits for the collector.</summary>
internal sealed class RunStream(ChatRun run, long cursor) : IResult, IEndpointMetadataProvider
{
    private const string Form = "text/event-stream";

    public static void PopulateMetadata(MethodInfo method, EndpointBuilder builder) =>
        builder.Metadata.Add(new ProducesResponseTypeMetadata(StatusCodes.Status200OK, typeof(RunEvent), [Form]));

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var (response, stop) = (httpContext.Response, httpContext.RequestAborted);
        response.ContentType = Form;
        response.Headers.CacheControl = "no-cache,no-store";
        response.Headers.ContentEncoding = "identity";
        httpContext.Features.Get<IHttpResponseBodyFeature>()?.DisableBuffering();
        await using var json = new Utf8JsonWriter(response.BodyWriter);
        Write(response.BodyWriter, json, new(run.Id, cursor, new TurnEvent.Begun(run.Session)));
        await response.BodyWriter.FlushAsync(stop);
        await foreach (var told in run.ReadAsync(cursor, stop))
        {
            Write(response.BodyWriter, json, told);
            await response.BodyWriter.FlushAsync(stop);
        }
    }

    /// <summary>An event with its cursor, from which reading can go on.</summary>
    internal static void Write(IBufferWriter<byte> to, Utf8JsonWriter json, RunEvent told)
    {
        to.Write("event: turn\nid: "u8);
        var room = to.GetSpan(20);
        Utf8Formatter.TryFormat(told.Cursor, room, out var digits);
        to.Advance(digits);
        to.Write("\ndata: "u8);
        json.Reset(to);
        if (told.Happened is TurnEvent.Token(var piece))
        {
            json.WriteStartObject();
            json.WriteString("runId"u8, told.RunId);
            json.WriteNumber("cursor"u8, told.Cursor);
            json.WriteStartObject("happened"u8);
            json.WriteString("$type"u8, "token"u8);
            json.WriteString("text"u8, piece);
            json.WriteEndObject();
            json.WriteEndObject();
        }
        else
        {
            JsonSerializer.Serialize(json, told, AgentJson.Default.RunEvent);
        }

        json.Flush();
        to.Write("\n\n"u8);
    }
}
