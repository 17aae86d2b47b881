using System.ComponentModel.DataAnnotations;
using Jarvis.Assistant.Chat;
using Jarvis.Platform.Search;
using Microsoft.AspNetCore.Http;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Memory search with embeddings from an OpenAI-compatible server.</summary>
public sealed class EmbeddingServerTests
{
    private const string Dog = "My dog is called Rex";
    private const string Parcel = "The parcel was delivered";

    private static CancellationToken Cancellation => MemoryRig.CancellationToken;

    [Fact]
    public async Task The_server_gets_the_key_and_limited_batches_and_its_vectors_are_searched()
    {
        await using var server = await FakeEmbeddingServer.StartAsync();
        using var folder = new TestFolder();
        var options = server.CreateOptions();
        options.KeyFile = folder.File("key");
        options.BatchSize = 2;
        options.MaxInputLength = 100;
        await File.WriteAllTextAsync(options.KeyFile, "embedding-key\n", Cancellation);
        using var rig = await StartAsync(options);
        await rig.AddAsync($"{new string('x', 99)}😀 is cut inside a surrogate pair");

        await rig.Search.UpdateEmbeddingsAsync(Cancellation);

        Assert.Equal([Dog], await FindAsync(rig, "terrier"));
        Assert.Equal([2, 1, 1], server.Inputs.Select(texts => texts.Length));
        Assert.Equal(100, server.Inputs.SelectMany(texts => texts).Max(text => text.Length));
        Assert.Equal("Bearer embedding-key", server.Authorization);
    }

    [Fact]
    public async Task Vectors_of_another_model_are_recomputed_instead_of_compared()
    {
        await using var server = await FakeEmbeddingServer.StartAsync();
        using var rig = await StartAsync(server.CreateOptions());
        await rig.Search.UpdateEmbeddingsAsync(Cancellation);

        rig.UseEmbeddings(server.CreateOptions(FakeEmbeddingServer.SwappedModel));
        Assert.Equal([Dog], await FindAsync(rig, "terrier"));
        await rig.Search.UpdateEmbeddingsAsync(Cancellation);

        // After another restart the new vectors are stored, so only the query is sent.
        rig.UseEmbeddings(server.CreateOptions(FakeEmbeddingServer.SwappedModel));
        server.Inputs.Clear();
        Assert.Equal([Dog], await FindAsync(rig, "terrier"));
        Assert.Equal(["terrier"], Assert.Single(server.Inputs));
    }

    [Fact]
    public async Task Switching_back_to_the_built_in_model_restores_its_vectors()
    {
        await using var server = await FakeEmbeddingServer.StartAsync();
        using var rig = await StartAsync(new(), TestEncoderModel.Folder);
        var builtIn = await UpdateAndReadVectorsAsync(rig);
        Assert.Equal(2 * SentenceEncoder.Dimensions, builtIn.Count);

        rig.UseEmbeddings(server.CreateOptions());
        Assert.NotEqual(builtIn, await UpdateAndReadVectorsAsync(rig));

        rig.UseEmbeddings(new());
        Assert.Equal(builtIn, await UpdateAndReadVectorsAsync(rig));
    }

    [Fact]
    public async Task An_invalid_response_falls_back_to_keywords_until_the_server_recovers()
    {
        await using var server = await FakeEmbeddingServer.StartAsync();
        using var rig = await StartAsync(server.CreateOptions());
        (int Status, string Body)[] responses =
        [
            (500, """{"error":{"message":"input is too large to process"}}"""),
            (200, "<html>"),
            (200, "{}"),
            (200, """{"data":[]}"""),
            (200, """{"data":[{"index":7,"embedding":[1]}]}"""),
            (200, """{"data":[{"index":0,"embedding":[]}]}"""),
            (200, """{"data":[{"index":0,"embedding":[0,0]}]}"""),
            (200, """{"data":[{"index":0,"embedding":[1e99]}]}"""),
            (200, """{"data":[{"index":0,"embedding":[[1,2]]}]}"""),
            (200, $$"""{"data":[{"index":0,"embedding":[{{string.Join(',', Enumerable.Repeat(1, 8_193))}}]}]}"""),
        ];
        foreach (var (status, body) in responses)
        {
            server.Override = context =>
            {
                context.Response.StatusCode = status;
                return context.Response.WriteAsync(body, context.RequestAborted);
            };
            Assert.Equal([Parcel], await FindAsync(rig, "terrier parcel"));
            Assert.False(rig.EncoderAvailable);

            server.Override = null;
            Assert.Empty(await FindAsync(rig, "terrier"));
            rig.Time.Advance(EmbeddingService.RetryDelay);
            Assert.Equal([Dog], await FindAsync(rig, "terrier"));
            Assert.True(rig.EncoderAvailable);
        }
    }

    [Fact]
    public async Task A_server_that_hangs_or_drops_the_connection_falls_back_to_keywords()
    {
        await using var server = await FakeEmbeddingServer.StartAsync();
        var options = server.CreateOptions();
        using var rig = await StartAsync(options);
        var arrived = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        server.Override = context =>
        {
            arrived.SetResult();
            return Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, context.RequestAborted);
        };

        var search = FindAsync(rig, "terrier parcel");
        await arrived.Task.WaitAsync(TestTimeout.Hang, Cancellation);
        rig.Time.Advance(TimeSpan.FromSeconds(options.TimeoutSeconds));

        Assert.Equal([Parcel], await search);
        Assert.False(rig.EncoderAvailable);

        server.Override = context =>
        {
            context.Abort();
            return Task.CompletedTask;
        };
        rig.UseEmbeddings(options);
        await rig.Search.UpdateEmbeddingsAsync(Cancellation);

        Assert.False(rig.EncoderAvailable);
        Assert.Equal(2, (await rig.Store.GetWithoutEmbeddingAsync(10, Cancellation)).Count);
    }

    [Theory]
    [InlineData("http://127.0.0.1:11434/v1", "", "", "Model")]
    [InlineData("ftp://127.0.0.1/v1", "plain", "", "Endpoint")]
    [InlineData("http://embeddings.invalid/v1", "plain", "EMBEDDING_KEY", "Endpoint")]
    public void Invalid_settings_are_rejected(string address, string model, string keyVariable, string expected)
    {
        var options = new EmbeddingServerOptions
        {
            Endpoint = new(address),
            Model = model,
            KeyVariable = keyVariable,
        };

        Assert.Equal([expected], options.Validate(new ValidationContext(options)).SelectMany(r => r.MemberNames));
    }

    private static async Task<MemoryRig> StartAsync(EmbeddingServerOptions options, string modelFolder = "/nowhere")
    {
        var rig = await MemoryRig.StartAsync(modelFolder);
        rig.UseEmbeddings(options);
        await rig.AddAsync(Dog);
        await rig.AddAsync(Parcel);
        return rig;
    }

    private static async Task<List<string>> FindAsync(MemoryRig rig, string query) =>
        [
            .. (await rig.Search.FindAsync("tom", query, [], 10, Cancellation))
                .Where(result => result.IsRelevant)
                .Select(result => result.Memory.Text),
        ];

    private static async Task<List<float>> UpdateAndReadVectorsAsync(MemoryRig rig)
    {
        await FindAsync(rig, "terrier");
        await rig.Search.UpdateEmbeddingsAsync(Cancellation);
        var rows = await rig.Store.GetAcceptedAsync("tom", Cancellation);
        return [.. rows.OrderBy(row => row.Memory.Id).SelectMany(row => row.Embedding!)];
    }
}
