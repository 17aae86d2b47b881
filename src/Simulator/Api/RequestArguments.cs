using System.Text;
using System.Text.Json;

namespace Jarvis.Simulator.Api;

/// <summary>The parameters of a request by name. A repeated parameter has several values.</summary>
internal sealed class RequestArguments : Dictionary<string, string[]>
{
    public const int MaxBodyBytes = 512 * 1024;

    public RequestArguments()
        : base(StringComparer.Ordinal) { }

    public static async Task<RequestArguments> ReadAsync(
        HttpRequest request,
        RequestTarget target,
        CancellationToken cancellationToken
    )
    {
        var arguments = new RequestArguments();
        if (request.ContentLength > 0)
        {
            await arguments.AddBodyAsync(request, cancellationToken);
        }

        var query = new RequestArguments();
        query.AddPairs(target.Query);
        foreach (var (name, values) in query)
        {
            arguments[name] = values;
        }

        arguments.Remove("_dc");
        return arguments;
    }

    public void AddPairs(string text)
    {
        foreach (var pair in text.Split(['&', ';'], StringSplitOptions.RemoveEmptyEntries))
        {
            var separator = pair.IndexOf('=', StringComparison.Ordinal);
            var name = Decode(separator < 0 ? pair : pair[..separator]);
            var value = separator < 0 ? "" : Decode(pair[(separator + 1)..]);
            this[name] = TryGetValue(name, out var existing) ? [.. existing, value] : [value];
        }
    }

    private static string Decode(string text) => Uri.UnescapeDataString(text.Replace('+', ' '));

    private async Task AddBodyAsync(HttpRequest request, CancellationToken cancellationToken)
    {
        var type = request.ContentType?.Split(';')[0].Trim().ToLowerInvariant() ?? "";
        var body = new byte[(int)request.ContentLength!.Value];
        await request.Body.ReadExactlyAsync(body, cancellationToken);
        switch (type)
        {
            case "application/x-www-form-urlencoded" or "":
                AddPairs(Encoding.UTF8.GetString(body));
                break;
            case "application/json":
                AddJson(body);
                break;
            default:
                throw new PveException(506, $"upload 'Content-Type '{type}' not implemented");
        }
    }

    private void AddJson(byte[] body)
    {
        JsonDocument document;
        try
        {
            document = JsonDocument.Parse(body);
        }
        catch (JsonException)
        {
            throw new PveException(400, "unable to parse JSON body");
        }

        using (document)
        {
            if (document.RootElement.ValueKind != JsonValueKind.Object)
            {
                throw new PveException(400, "JSON body is not an object");
            }

            foreach (var property in document.RootElement.EnumerateObject())
            {
                if (property.Value.ValueKind != JsonValueKind.Null)
                {
                    this[property.Name] =
                        property.Value.ValueKind == JsonValueKind.Array
                            ? [.. property.Value.EnumerateArray().Select(ToScalarString)]
                            : [ToScalarString(property.Value)];
                }
            }
        }
    }

    private static string ToScalarString(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.String => value.GetString()!,
            JsonValueKind.True => "1",
            JsonValueKind.False => "0",
            _ => value.GetRawText(),
        };
}
