using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// An OpenAI-compatible server, such as Ollama or llama.cpp, that computes the embeddings for memory search instead of
/// the built-in model. It receives memories and chat messages with their real names, and spending caps do not apply.
/// </summary>
public sealed class EmbeddingServerOptions : IValidatableObject
{
    internal const string Section = "Memory:Embeddings";

    /// <summary>
    /// Base URL of the API, such as <c>http://127.0.0.1:11434/v1</c>. If empty, the built-in model is used. With an API
    /// key, it must use HTTPS unless it points to this machine.
    /// </summary>
    public Uri? Endpoint { get; set; }

    /// <summary>
    /// The model id. Embeddings are recomputed when it or the endpoint changes, so change it whenever the server loads
    /// another model, even if the server ignores the id.
    /// </summary>
    public string Model { get; set; } = "";

    /// <summary>Path of a file that contains only the API key, on one line, if the server needs a key.</summary>
    public string KeyFile { get; set; } = "";

    /// <summary>Environment variable that contains the API key if <c>KeyFile</c> is not set.</summary>
    public string KeyVariable { get; set; } = "";

    /// <summary>Timeout of one request. After a failure, memory search uses keywords only for 30 seconds.</summary>
    [Range(1, 120)]
    public int TimeoutSeconds { get; set; } = 10;

    /// <summary>Maximum number of texts in one request.</summary>
    [Range(1, 64)]
    public int BatchSize { get; set; } = 16;

    /// <summary>Texts are truncated to this many characters. Lower it if the server rejects long input.</summary>
    [Range(100, 2_000)]
    public int MaxInputLength { get; set; } = 1_000;

    /// <summary>
    /// The score at which a memory counts as relevant: its cosine similarity plus small bonuses for matching words and
    /// recency. Raise it if the model finds unrelated memories.
    /// </summary>
    [Range(0.0, 1.0)]
    public double MinScore { get; set; } = EmbeddingService.DefaultMinScore;

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (Endpoint is null)
        {
            yield break;
        }

        var hasKey = KeyFile.Length + KeyVariable.Length > 0;
        if (OpenAiCompatibleOptions.ValidateEndpoint(Endpoint, hasKey) is { } endpointError)
        {
            yield return new(endpointError, [nameof(Endpoint)]);
        }

        if (Model.Length == 0)
        {
            yield return new("it must be the id of an embedding model on the server.", [nameof(Model)]);
        }

        if (ApiKeySource.ValidateFile(KeyFile) is { } keyError)
        {
            yield return new(keyError, [nameof(KeyFile)]);
        }
    }
}
