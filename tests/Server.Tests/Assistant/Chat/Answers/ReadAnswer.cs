using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Shows a result of one of the product's reads, without a server.</summary>
internal static class ReadAnswer
{
    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>The result is an object, or its JSON.</summary>
    public static ToolAnswer Create(string tool, object result) =>
        new()
        {
            Tool = tool,
            Status = ToolStatus.Completed,
            Verdict = "ALLOW",
            AuditId = "",
            Result = result is string json
                ? JsonElement.Parse(json)
                : JsonSerializer.SerializeToElement(result, Options),
            ResultType = ProductCatalogue.Instance.Find(tool)?.ResultType ?? result.GetType(),
        };

    public static ToolCallRequest CreateCall(string tool, string arguments = "{}") =>
        new(tool, JsonNode.Parse(arguments)!.AsObject());

    public static ReadReply Present(string tool, object result, string arguments = "{}") =>
        new ReadPresenter(Lab.Clusters, Lab.Now).Present([CreateCall(tool, arguments)], [Create(tool, result)]);

    public static string GetText(string tool, object result, string arguments = "{}") =>
        Present(tool, result, arguments).Text;
}
