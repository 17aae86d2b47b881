using System.Collections.Concurrent;
using System.Security.Cryptography;
using ModelContextProtocol;
using ModelContextProtocol.Protocol;

namespace Jarvis.McpHost;

/// <summary>Fixtures for multi-round input requests.</summary>
internal static class SuiteRounds
{
    private static readonly ConcurrentBag<string> IssuedStates = [];

    public static Fixture[] Tools =>
        [
            RequestInputOnce("test_input_required_result_elicitation", "user_name", () =>
                Form("What is your name?", "name")
            ),
            RequestInputOnce("test_incomplete_result_elicitation", "user_name", () =>
                Form("What is your name?", "name")
            ),
            RequestInputOnce("test_input_required_result_sampling", "capital_question", () =>
                InputRequest.ForSampling(Sampling("What is the capital of France?"))
            ),
            RequestInputOnce("test_input_required_result_list_roots", "client_roots", () =>
                InputRequest.ForRootsList(new ListRootsRequestParams())
            ),
            new("test_input_required_result_request_state", request => request.Params!.RequestState switch
                {
                    null => throw new InputRequiredException(
                        new Dictionary<string, InputRequest> { ["confirm"] = Form("Go on?", "ok") },
                        requestState: "round-one"
                    ),
                    "round-one" => SuiteFixtures.CreateResult("state-ok"),
                    _ => SuiteFixtures.CreateResult("another state"),
                }),
            new("test_input_required_result_multiple_inputs", request => request.Params!.InputResponses is { Count: 3 }
                    ? SuiteFixtures.CreateResult("all three came")
                    : throw new InputRequiredException(
                        new Dictionary<string, InputRequest>
                        {
                            ["user_name"] = Form("What is your name?", "name"),
                            ["greeting"] = InputRequest.ForSampling(Sampling("Greet.")),
                            ["client_roots"] = InputRequest.ForRootsList(new ListRootsRequestParams()),
                        },
                        requestState: "three"
                    )),
            new("test_input_required_result_multi_round", request => request.Params!.RequestState switch
                {
                    null => throw new InputRequiredException(
                        new Dictionary<string, InputRequest> { ["step1"] = Form("What is your name?", "name") },
                        requestState: "first"
                    ),
                    "first" => throw new InputRequiredException(
                        new Dictionary<string, InputRequest> { ["step2"] = Form("Which colour?", "color") },
                        requestState: "second"
                    ),
                    _ => SuiteFixtures.CreateResult("both came"),
                }),
            new("test_input_required_result_tampered_state", request =>
            {
                if (request.Params!.RequestState is { } state)
                {
                    return IssuedStates.Contains(state)
                        ? SuiteFixtures.CreateResult("as handed out")
                        : throw new McpProtocolException("That state was not handed out.", McpErrorCode.InvalidParams);
                }

                IssuedStates.Add(RandomNumberGenerator.GetHexString(32));
                throw new InputRequiredException(
                    new Dictionary<string, InputRequest> { ["confirm"] = Form("Go on?", "ok") },
                    requestState: IssuedStates.First()
                );
            }),
            new("test_input_required_result_capabilities", request =>
            {
                if (request.Params!.InputResponses is { Count: > 0 })
                {
                    return SuiteFixtures.CreateResult("it came");
                }

                var capabilities = request.JsonRpcRequest.Context?.ClientCapabilities;
                var requests = new Dictionary<string, InputRequest>();
                if (capabilities?.Sampling is not null)
                {
                    requests["capital_question"] = InputRequest.ForSampling(Sampling("What is the capital of France?"));
                }

                if (capabilities?.Elicitation is not null)
                {
                    requests["user_name"] = Form("What is your name?", "name");
                }

                if (capabilities?.Roots is not null)
                {
                    requests["client_roots"] = InputRequest.ForRootsList(new ListRootsRequestParams());
                }

                return requests.Count == 0
                    ? SuiteFixtures.CreateResult("nothing to ask")
                    : throw new InputRequiredException(requests);
            }),
        ];

    internal static InputRequest Form(string message, string field) =>
        InputRequest.ForElicitation(
            new ElicitRequestParams
            {
                Message = message,
                RequestedSchema = new()
                {
                    Properties = new Dictionary<string, ElicitRequestParams.PrimitiveSchemaDefinition>
                    {
                        [field] = new ElicitRequestParams.StringSchema(),
                    },
                    Required = [field],
                },
            }
        );

    internal static CreateMessageRequestParams Sampling(string prompt) =>
        new()
        {
            Messages = [new SamplingMessage { Role = Role.User, Content = [new TextContentBlock { Text = prompt }] }],
            MaxTokens = 100,
        };

    private static Fixture RequestInputOnce(string name, string question, Func<InputRequest> createRequest) =>
        new(name, request =>
            request.Params!.InputResponses?.TryGetValue(question, out var answer) is true
                ? SuiteFixtures.CreateResult($"answered: {answer.RawValue}")
                : throw new InputRequiredException(
                    new Dictionary<string, InputRequest> { [question] = createRequest() }
                )
        );
}
