using System.Numerics.Tensors;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Microsoft.Extensions.AI;
using static Jarvis.Integrations.LanguageModels.ProviderJson;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Gets unit-length embeddings from <c>POST /v1/embeddings</c>. OpenAI's SDK is not used, because it always asks for
/// base64, while floats are the API's default format.
/// </summary>
internal sealed class OpenAiCompatibleEmbeddingGenerator : IEmbeddingGenerator<string, Embedding<float>>
{
    private const string Name = "The embedding server";

    [Limit("Dimensions of an embedding server's vectors")]
    private const int MaxDimensions = 8_192;

    private readonly EmbeddingServerOptions _server;
    private readonly Uri _address;
    private readonly ApiKeySource _key;
    private readonly ProviderHttpHandler _connection;
    private readonly TimeProvider _time;

    public OpenAiCompatibleEmbeddingGenerator(
        EmbeddingServerOptions server,
        ApiKeySource key,
        IHttpMessageHandlerFactory httpHandlers,
        TimeProvider time
    )
    {
        _server = server;
        _address = ModelListing.Resolve(
            server.Endpoint ?? throw new ArgumentException("The endpoint is missing.", nameof(server)),
            "embeddings"
        );
        _key = key;
        _connection = ProviderHttpHandler.Create(Name, () => _key.Location, httpHandlers);
        _time = time;
    }

    /// <exception cref="ProviderException">The server did not return a valid embedding per text in time.</exception>
    public async Task<GeneratedEmbeddings<Embedding<float>>> GenerateAsync(
        IEnumerable<string> values,
        EmbeddingGenerationOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        var input = new JsonArray([.. values.Select(text => (JsonNode)Truncate(text))]);
        var body = new JsonObject
        {
            ["model"] = _server.Model,
            ["input"] = input,
            ["encoding_format"] = "float",
        };
        using var http = ProviderHeaders.CreateClient(_connection, ReadKey());
        using var content = new StringContent(body.ToJsonString(), Encoding.UTF8, "application/json");
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(_server.TimeoutSeconds), _time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        using var request = new HttpRequestMessage(HttpMethod.Post, _address) { Content = content };
        try
        {
            using var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, linked.Token);
            using var document = await JsonDocument.ParseAsync(
                await response.Content.ReadAsStreamAsync(linked.Token),
                cancellationToken: linked.Token
            );
            return Parse(document.RootElement, input.Count);
        }
        catch (Exception e)
            when (e is JsonException or InvalidOperationException or InvalidDataException or FormatException)
        {
            throw InvalidResponse();
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new ProviderException(
                Name,
                ProviderErrorKind.TimedOut,
                $"{Name} did not respond within {_server.TimeoutSeconds} s (Memory:Embeddings:TimeoutSeconds)."
            );
        }
    }

    public object? GetService(Type serviceType, object? serviceKey = null) =>
        serviceKey is null && serviceType.IsInstanceOfType(this) ? this : null;

    public void Dispose() => _connection.Dispose();

    private static GeneratedEmbeddings<Embedding<float>> Parse(JsonElement root, int count)
    {
        var items = GetField(root, "data"u8).EnumerateArray().OrderBy(GetIndex).ToList();
        if (!items.Select(GetIndex).SequenceEqual(Enumerable.Range(0, count)))
        {
            throw InvalidResponse();
        }

        var embeddings = items.ConvertAll(item => new Embedding<float>(ParseVector(GetField(item, "embedding"u8))));
        return embeddings.TrueForAll(embedding => embedding.Vector.Length == embeddings[0].Vector.Length)
            ? new(embeddings)
            : throw InvalidResponse();
    }

    private static int GetIndex(JsonElement item) => GetField(item, "index"u8).GetInt32();

    private static float[] ParseVector(JsonElement array)
    {
        if (array.GetArrayLength() is 0 or > MaxDimensions)
        {
            throw InvalidResponse();
        }

        float[] vector = [.. array.EnumerateArray().Select(number => number.GetSingle())];
        var norm = TensorPrimitives.Norm<float>(vector);
        if (!float.IsNormal(norm))
        {
            throw InvalidResponse();
        }

        TensorPrimitives.Divide<float>(vector, norm, vector);
        return vector;
    }

    private static ProviderException InvalidResponse() =>
        new(
            Name,
            ProviderErrorKind.Refused,
            $"{Name} did not return one vector of 1 to {MaxDimensions} numbers per text. Check the endpoint and the model."
        );

    // The round trip through UTF-8 replaces half a surrogate pair, which is not valid in JSON.
    private string Truncate(string text) =>
        Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text, 0, Math.Min(text.Length, _server.MaxInputLength)));

    private string ReadKey()
    {
        var (secret, error) = _key.ReadIfConfigured();
        return secret ?? throw new ProviderException(Name, ProviderErrorKind.Key, $"{Name} has no API key: {error}.");
    }
}
