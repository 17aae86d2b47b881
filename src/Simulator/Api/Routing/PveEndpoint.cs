using System.Text.Json;

namespace Jarvis.Simulator.Api;

/// <summary>Writes the value of <c>data</c>. If the handler writes nothing, the value is null.</summary>
internal delegate void EndpointHandler(ApiCall call, Utf8JsonWriter data);

/// <summary>The node that handles a request: the one that received it, or the one named in the path.</summary>
internal enum ExecutionNode
{
    Local,
    FromPath,
}

/// <summary>One row of the endpoint table: everything that is checked before the handler runs.</summary>
internal sealed record PveEndpoint(
    string Method,
    string Path,
    string Privileges,
    string Parameters,
    EndpointHandler Handler
)
{
    public ExecutionNode ExecutionNode { get; init; } = ExecutionNode.Local;

    /// <summary>False if the endpoint rejects API tokens, as the password and ticket endpoints do.</summary>
    public bool AllowsTokens { get; init; } = true;

    /// <summary>The approximate size of the last response in bytes, used to size the next buffer.</summary>
    public int ResponseSizeHint { get; set; } = 1024;

    /// <summary>Takes a multipart body.</summary>
    public bool IsUpload { get; init; }

    /// <summary>May be upgraded to a websocket.</summary>
    public bool IsWebSocket { get; init; }

    public IReadOnlyList<EndpointParameter> DeclaredParameters { get; } =
    [.. Parameters.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(EndpointParameter.Parse)];

    public string[] Segments { get; } = Path.Split('/', StringSplitOptions.RemoveEmptyEntries);

    public EndpointParameter? FindParameter(string name)
    {
        foreach (var parameter in DeclaredParameters)
        {
            if (!parameter.IsNumbered)
            {
                if (parameter.Name == name)
                {
                    return parameter;
                }
            }
            else if (
                name.Length > parameter.BaseName.Length
                && name.StartsWith(parameter.BaseName, StringComparison.Ordinal)
                && name.AsSpan(parameter.BaseName.Length).ContainsAnyExceptInRange('0', '9') == false
            )
            {
                return parameter;
            }
        }

        return null;
    }
}
