using System.Net.Http.Json;
using System.Security.Cryptography;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests.RealPrograms;

/// <summary>Real model servers accept each kind of request. The untrained model cannot see images, and its answers are meaningless.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Assistant | WorkerGroups.Hosts)]
public sealed class ModelServerTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Llama_cpp_accepts_each_kind_of_request()
    {
        await using var llama = await LlamaServer.StartAsync();
        await using var server = await TestServer.StartAsync();

        var model = await RequestKinds.AddModelAsync(
            server,
            "llama.cpp",
            $"{llama.Http.BaseAddress}v1",
            "qwen3.gguf",
            null
        );
        await model.SendTextRequestsAsync();

        Assert.Equal((40_960, Price.Free), (model.Card.ContextTokens, model.Card.Price));
        await AssertImageIsRefusedAsync(model);
    }

    [Fact]
    public async Task Llama_cpp_returns_embeddings()
    {
        await using var llama = await LlamaServer.StartAsync(isForEmbeddings: true);

        await AssertEmbeddingsAsync($"{llama.Http.BaseAddress}v1", "qwen3.gguf", dimensions: 32);
    }

    [Fact]
    public async Task Ollama_accepts_each_kind_of_request()
    {
        var program = ExternalProgram.FindOrSkip("ollama", "ollama");
        using var folder = new TestFolder();
        UntrainedQwenModel.Save(folder.File("qwen3.gguf"));
        UntrainedQwenModel.Save(folder.File("embeddings.gguf"), isForEmbeddings: true);
        await using var outside = new BlockingProxy();
        var port = TestPorts.Next();
        string[] environment =
        [
            $"HOME={folder.Path}",
            $"OLLAMA_HOST=127.0.0.1:{port}",
            "OLLAMA_CONTEXT_LENGTH=32768",
            "OLLAMA_NO_CLOUD=1",
            .. outside.Variables,
        ];
        await using var ollama = await ExternalProgram.StartServerAsync(
            "/usr/bin/env",
            port,
            [.. environment, program, "serve"]
        );
        await CreateOllamaModelAsync(port, "untrained", folder.File("qwen3.gguf"));
        await CreateOllamaModelAsync(port, "embeddings", folder.File("embeddings.gguf"));
        await using var server = await TestServer.StartAsync();

        var model = await RequestKinds.AddModelAsync(
            server,
            "ollama",
            $"http://127.0.0.1:{port}/v1",
            "untrained",
            null
        );
        var inputTokens = await model.SendTextRequestsAsync();

        Assert.Equal((32_768, Price.Free), (model.Card.ContextTokens, model.Card.Price));
        Assert.True(inputTokens["last round"] < inputTokens["tool results"] / 2, "The last round has no tools.");
        await AssertImageIsRefusedAsync(model);
        await AssertEmbeddingsAsync($"http://127.0.0.1:{port}/v1", "embeddings", dimensions: 32);
        Assert.Empty(outside.Requests);
    }

    [Fact]
    public async Task LiteLLM_accepts_and_translates_each_kind_of_request()
    {
        var program = ExternalProgram.FindOrSkip("litellm", "litellm");
        await using var llm = await FakeLlm.StartAsync();
        llm.Fallback = _ => new(new LlmBlock.Output("OK"));
        await using var embeddings = await FakeEmbeddingServer.StartAsync();
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(
            folder.File("config.yaml"),
            $"""
            model_list:
              - model_name: embeddings
                litellm_params:
                  model: openai/plain
                  api_base: {embeddings.CreateOptions().Endpoint}
                  api_key: {FakeLlm.Key}
              - model_name: chat-completions
                litellm_params:
                  model: openai/qwen3
                  api_base: {llm.Address}v1
                  api_key: {FakeLlm.Key}
              - model_name: messages
                litellm_params:
                  model: anthropic/claude-sonnet-4-6
                  api_base: {llm.Address}v1/messages
                  api_key: {FakeLlm.Key}
            """,
            Cancellation
        );
        await using var outside = new BlockingProxy();
        var port = TestPorts.Next();
        string[] environment =
        [
            $"HOME={folder.Path}",
            "LITELLM_LOCAL_MODEL_COST_MAP=True",
            "LITELLM_LOCAL_ANTHROPIC_BETA_HEADERS=True",
            .. outside.Variables,
        ];
        string[] command =
        [
            Path.Combine(Path.GetDirectoryName(program)!, "python3"),
            Path.GetFullPath("../../../../tests/Server.Tests/RealPrograms/litellm-proxy.py", AppContext.BaseDirectory),
        ];
        await using var proxy = await ExternalProgram.StartServerAsync(
            "/usr/bin/env",
            port,
            [
                .. environment,
                .. command,
                "--config",
                folder.File("config.yaml"),
                "--host",
                "127.0.0.1",
                "--port",
                $"{port}",
                "--telemetry",
                "False",
            ]
        );
        foreach (var name in (string[])["chat-completions", "messages"])
        {
            llm.Requests.Clear();
            llm.Add(new LlmReply(new LlmBlock.ToolCall("call_9", "inspect", """{"name":"jellyfin"}""")));
            await using var server = await TestServer.StartAsync();

            var model = await RequestKinds.AddModelAsync(server, "other", $"http://127.0.0.1:{port}/v1", name, null);
            await model.SendTextRequestsAsync();

            Assert.Equal("OK", (await model.SendImageAsync()).Text);
            Assert.Contains(llm.Requests, request => request.Text.Contains("call_9", StringComparison.Ordinal));
        }

        await AssertEmbeddingsAsync($"http://127.0.0.1:{port}/v1", "embeddings", dimensions: 2);
        Assert.Empty(outside.Requests);
    }

    private static async Task AssertEmbeddingsAsync(string address, string model, int dimensions)
    {
        using var generator = new OpenAiCompatibleEmbeddingGenerator(
            new()
            {
                Endpoint = new(address),
                Model = model,
                TimeoutSeconds = 120,
            },
            new("", "", _ => null),
            TestHttpClients.Handlers,
            TimeProvider.System
        );

        var embeddings = await generator.GenerateAsync(["my dog", "the NAS in the cellar"], null, Cancellation);

        Assert.Equal([dimensions, dimensions], embeddings.Select(embedding => embedding.Dimensions));
    }

    private static async Task AssertImageIsRefusedAsync(RequestKinds model)
    {
        var refusal = await Assert.ThrowsAsync<ProviderException>(model.SendImageAsync);
        Assert.Contains("image input", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(ProviderErrorKind.Refused, refusal.Kind);
    }

    private static async Task CreateOllamaModelAsync(int port, string name, string file)
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false })
        {
            BaseAddress = new($"http://127.0.0.1:{port}"),
        };
        var bytes = await File.ReadAllBytesAsync(file, Cancellation);
        var digest = $"sha256:{Convert.ToHexStringLower(SHA256.HashData(bytes))}";
        using var content = new ByteArrayContent(bytes);
        using var uploaded = await http.PostAsync($"/api/blobs/{digest}", content, Cancellation);
        var request = new
        {
            model = name,
            stream = false,
            files = new Dictionary<string, string> { ["qwen3.gguf"] = digest },
            renderer = "qwen3-vl-instruct",
            parser = "qwen3-vl-instruct",
            parameters = new
            {
                temperature = 0.6,
                num_thread = 1,
                seed = 1,
            },
        };
        using var created = await http.PostAsJsonAsync("/api/create", request, Cancellation);
        Assert.True(created.IsSuccessStatusCode, await created.Content.ReadAsStringAsync(Cancellation));
    }
}
