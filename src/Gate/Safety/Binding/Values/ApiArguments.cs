namespace Jarvis.Safety;

/// <summary>The parameters of a request to another API, as a JSON object. The tool validates them.</summary>
public sealed class ApiArguments
{
    internal ApiArguments(string json) => Json = json;

    public string Json { get; }
}
