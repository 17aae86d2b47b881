using System.Buffers;
using System.Buffers.Text;
using System.Reflection;
using System.Text.Json;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.Metadata;

namespace Jarvis.Server.Agent;

/// <summary>Streams the events of a chat run as Server-Sent Events, starting after a cursor.</summary>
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
        JsonSerializer.Serialize(json, told, AgentJson.Default.RunEvent);
        json.Flush();
        to.Write("\n\n"u8);
    }
}
