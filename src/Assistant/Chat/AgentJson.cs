using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Assistant.Chat;

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(TurnEvent))]
[JsonSerializable(typeof(ChatDetails))]
[JsonSerializable(typeof(RunEvent))]
[JsonSerializable(typeof(ChatChange))]
[JsonSerializable(typeof(ChatRequest))]
[JsonSerializable(typeof(ChatConversation))]
[JsonSerializable(typeof(ChatRename))]
[JsonSerializable(typeof(IReadOnlyList<ChatProvider>))]
[JsonSerializable(typeof(ChatAnswer))]
[JsonSerializable(typeof(IReadOnlyList<ChatToolLine>))]
[JsonSerializable(typeof(IReadOnlyList<ChatSession>))]
[JsonSerializable(typeof(IReadOnlyList<ChatLine>))]
[JsonSerializable(typeof(StandingRequest))]
internal sealed partial class AgentJson : JsonSerializerContext;
