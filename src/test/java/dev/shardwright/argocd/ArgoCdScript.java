package dev.shardwright.argocd;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.stream.StreamSupport;
import javax.script.ScriptEngine;
import javax.script.ScriptEngineManager;
import javax.script.ScriptException;

/** Runs a Lua script as Argo CD does: the resource is {@code obj}, and most standard libraries are missing. */
final class ArgoCdScript {
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * The time is fixed, so that results can be compared. Lua has no JSON support, so encode() serializes the result of
     * a script.
     */
    private static final String BEFORE = """
            local gsub, concat = string.gsub, table.concat
            local libraries = {string, math, io, coroutine, debug, os, bit32, luajava}
            package.loaded = {os = {date = function() return "0001-01-01T00:00:00Z" end}}
            for _, library in pairs(libraries) do
              for name in pairs(library) do library[name] = nil end
            end
            os, io = nil, nil

            local function encode(value)
              if type(value) == "string" then
                return '"' .. gsub(gsub(value, "\\\\", "\\\\\\\\"), '"', '\\\\"') .. '"'
              elseif type(value) ~= "table" then
                return tostring(value)
              end
              local parts = {}
              for key, entry in pairs(value) do
                parts[#parts + 1] = (#value > 0 and "" or encode(key) .. ":") .. encode(entry)
              end
              return (#value > 0 and "[" or "{") .. concat(parts, ",") .. (#value > 0 and "]" or "}")
            end
            """;

    private ArgoCdScript() {}

    /** What the script returns for this resource. */
    static JsonNode run(String script, JsonNode resource) throws ScriptException, JsonProcessingException {
        ScriptEngine lua = new ScriptEngineManager().getEngineByName("luaj");
        if (lua == null) {
            throw new IllegalStateException("org.luaj:luaj-jse is not in the class path");
        }
        Object result =
                lua.eval(BEFORE + "obj = " + lua(resource) + "\nreturn encode((function()\n" + script + "\nend)())\n");
        return JSON.readTree(result.toString());
    }

    /** The value as an expression in Lua. */
    private static String lua(JsonNode value) {
        if (value.isObject()) {
            return value.properties().stream()
                    .map(field ->
                            "[" + lua(JSON.getNodeFactory().textNode(field.getKey())) + "]=" + lua(field.getValue()))
                    .collect(joining(",", "{", "}"));
        }
        return value.isArray()
                ? StreamSupport.stream(value.spliterator(), false)
                        .map(ArgoCdScript::lua)
                        .collect(joining(",", "{", "}"))
                : value.toString();
    }
}
